/**
 * Defines the formulas for the traffic between sites. In their names, `crossing` means from one site to another. The
 * inputs count the exchanges that cross, in the whole cluster or in one direction of one link.
 */
import { tr } from '../../../base/messages/message';
import { assumedSource, derivedSource, type Formula, type Input } from '../formula';

export const crossingInputs: readonly Input[] = [
  { name: 'crossing_share', unit: 'share', title: tr('Replicas in another zone than their leader') },
  { name: 'crossing_leaders', unit: 'share', title: tr('Writes whose leader is in another zone') },
  { name: 'crossing_points', unit: 'share', title: tr('Point gets that another zone serves') },
  { name: 'crossing_scans', unit: 'share', title: tr('Range scans that another zone serves') },
  {
    name: 'crossing_point_indexes',
    unit: 'share',
    title: tr('Point gets that need a read index from another zone'),
  },
  {
    name: 'crossing_scan_indexes',
    unit: 'share',
    title: tr('Range scans that need a read index from another zone'),
  },
  { name: 'crossing_timestamps', unit: 'share', title: tr('Timestamps that come from another zone') },
  { name: 'crossing_servers', unit: 'share', title: tr('Servers in another zone than PD’s leader') },
  // No built-in formula uses these two. The formulas of plan files may.
  { name: 'crossing_reads', unit: 'share', title: tr('Reads that go to the leader') },
  {
    name: 'crossing_writes',
    unit: 'share',
    title: tr('Writes that may cross zones although reads stay local'),
  },
];

export const crossingFormulas: readonly Formula[] = [
  {
    name: 'statement_rate',
    unit: '/s',
    expression: 'qps',
    title: tr('Statements whose requests are counted'),
    explanation: tr('Without workload.qps, only the bytes that are written count.'),
    source: derivedSource,
  },
  {
    name: 'point_gets',
    unit: 'share',
    expression: 'point_share + read_share * (1 - scans_of_reads)',
    title: tr('Point gets among all statements'),
    explanation: tr('A point get by primary key is one request, and needs no timestamp.'),
    source: derivedSource,
  },
  {
    name: 'range_scans',
    unit: 'share',
    expression: 'range_share + read_share * scans_of_reads',
    title: tr('Range scans among all statements'),
    explanation: tr('A short scan is one request and one timestamp.'),
    source: derivedSource,
  },
  {
    name: 'regions_per_row',
    unit: 'factor',
    expression: 'keys_in_autocommit',
    title: tr('Regions that the write of one row changes'),
    explanation: tr('The row is in one Region, and each of its index entries is in another.'),
    source: derivedSource,
  },
  {
    name: 'raft_entries_per_write',
    unit: 'factor',
    expression:
      'regions_per_row * ((1 - autocommit_share) * 2 * 4 / 6 + \
autocommit_share * (major_version < 5 ? 2 : min(regions_per_row, 2)))',
    title: tr('Prewrites and commits for each write'),
    explanation: tr(
      'Each Region gets a prewrite and a commit. Since v5.0, a write to a single Region needs no commit. In a transaction, four of six writes change a row.',
    ),
    source: 'tikv/client-go: txnkv/transaction/2pc.go; sysbench: oltp_write_only',
  },
  {
    name: 'reads_per_write',
    unit: 'factor',
    expression: '(1 - autocommit_share) * 4 / 6 + autocommit_share * (1 - insert_share)',
    title: tr('Reads and locks for each write'),
    explanation: tr('An update first reads its row. In a pessimistic transaction, each row is locked.'),
    source: 'TiDB documentation: latency-breakdown',
  },
  {
    name: 'raft_messages',
    unit: '/s',
    expression: 'statement_rate * write_share * raft_entries_per_write + raft_heartbeats',
    title: tr('Raft messages of the leaders to each replica'),
    explanation: tr('Each prewrite and each commit is one entry of a Raft log. Heartbeats add to them.'),
    source: derivedSource,
  },
  {
    name: 'raft_heartbeats',
    unit: '/s',
    expression: 'min(regions_count / 2 s, statement_rate * write_share * regions_per_row * 5)',
    title: tr('Raft heartbeats to each replica'),
    explanation: tr('A leader sends one every 2 s. Its Region hibernates about 10 s after the last write.'),
    source: 'TiDB documentation: massive-regions-best-practices',
  },
  {
    name: 'request_overhead',
    unit: 'B',
    expression: '200 B',
    title: tr('Fixed size of a request to TiKV'),
    explanation: tr(
      'It has the key, the Region, the peer, the timestamps, the tags of the statement, and gRPC’s frames. The reply has about half as much.',
    ),
    source: 'pingcap/kvproto: kvrpcpb.proto (Context, ExecDetailsV2)',
  },
  {
    name: 'raft_overhead',
    unit: 'B',
    expression: '110 B',
    title: tr('Fixed size of a Raft message'),
    explanation: tr(
      'It has the Region, both peers, the term, the indexes, and the header of the command. The reply has about half as much.',
    ),
    source: 'pingcap/kvproto: raft_serverpb.proto, raft_cmdpb.proto',
  },
  {
    name: 'timestamp_overhead',
    unit: 'B',
    expression: '40 B',
    title: tr('Size of a request for timestamps, or of its reply'),
    explanation: tr('It has the ID of the cluster, a count, a timestamp, and gRPC’s frames.'),
    source: 'pingcap/kvproto: pdpb.proto (TsoRequest)',
  },
  {
    name: 'idle_traffic',
    unit: 'B/s',
    expression: '100 kB/s',
    title: tr('Traffic of an idle cluster'),
    explanation: tr(
      'Servers send heartbeats, renew leases and poll for changes. This is the order of magnitude in a small test cluster.',
    ),
    source: assumedSource,
  },
  {
    name: 'overhead_factor',
    unit: 'factor',
    expression: { low: '0', mid: '1', high: '2' },
    title: tr('Factor on the fixed costs of messages'),
    explanation: tr(
      'The low end counts only the rows. A high load batches messages, and TCP, IP and TLS add headers.',
    ),
    source: assumedSource,
  },
  {
    name: 'crossing_overhead',
    unit: 'B/s',
    expression:
      'request_overhead * statement_rate * (crossing_points * point_gets + crossing_scans * range_scans + \
crossing_leaders * write_share * (raft_entries_per_write + reads_per_write)) + \
raft_overhead * (crossing_share * replicas * raft_messages + \
statement_rate * (crossing_point_indexes * point_gets + crossing_scan_indexes * range_scans))',
    title: tr('Fixed costs of the requests and Raft messages between zones'),
    explanation: tr('Each message counts once. The replies are not included.'),
    source: derivedSource,
  },
  {
    name: 'crossing_pd_traffic',
    unit: 'B/s',
    expression:
      'crossing_timestamps * statement_rate * (range_scans + write_share) * timestamp_overhead + \
crossing_servers * idle_traffic / 2',
    title: tr('Timestamps and idle traffic between zones, in each direction'),
    explanation: tr('Each statement but a point get asks for one timestamp.'),
    source: derivedSource,
  },
  {
    name: 'row_traffic',
    unit: 'B/s',
    expression: 'query_bytes > 0 B ? tidb_traffic * (row_bytes / query_bytes) : 0 B/s',
    title: tr('Traffic of one row for each statement'),
    explanation: tr('The rest of TiDB’s traffic is the further rows of scans.'),
    source: derivedSource,
  },
  {
    name: 'crossing_requests',
    unit: 'B/s',
    expression:
      'crossing_leaders * row_traffic * write_share + crossing_share * replicas * write_rate + \
overhead_factor * (crossing_overhead + crossing_pd_traffic)',
    title: tr('Requests and replication between zones'),
    explanation: tr('A written row goes to its leader, and from there to every other replica.'),
    source: derivedSource,
  },
  {
    name: 'crossing_replies',
    unit: 'B/s',
    expression:
      'crossing_points * row_traffic * point_gets + \
crossing_scans * max(tidb_traffic - row_traffic * (point_gets + write_share), 0 B/s) + \
overhead_factor * (crossing_overhead / 2 + crossing_pd_traffic + \
crossing_leaders * row_traffic * write_share * reads_per_write * (1 - insert_share))',
    title: tr('Replies between zones'),
    explanation: tr('They have the rows that reads return, and the rows that updates read first.'),
    source: derivedSource,
  },
  {
    name: 'crossing_traffic',
    unit: 'B/s',
    expression: 'crossing_requests + crossing_replies',
    title: tr('Traffic between zones'),
    explanation: tr('This is the sum over both directions of all links, without compression.'),
    source: derivedSource,
  },
];
