/** What queries move over the network, and what they ask of the disks. */
import { assumed, derived, type Formula, type Input } from '../formula';

export const trafficInputs: readonly Input[] = [
  {
    name: 'indexed_row_bytes',
    unit: 'B',
    title: { en: 'A row with its index entries', 'zh-cn': '一行及其索引项的大小' },
  },
  { name: 'new_data', unit: 'B/s', title: { en: 'Growth of the data today', 'zh-cn': '当前的数据增长速率' } },
  {
    name: 'crossing_writes',
    unit: 'share',
    title: {
      en: 'Writes that go to a leader in any zone while reads stay near',
      'zh-cn': '就近读取时仍发往任意可用区 leader 的写入占比',
    },
  },
  {
    name: 'log_work',
    unit: 'factor',
    title: { en: 'Raft log and write-ahead log for each byte', 'zh-cn': '每字节产生的 Raft 日志与 WAL' },
  },
  {
    name: 'flush_work',
    unit: 'factor',
    title: { en: 'Flushes for each byte', 'zh-cn': '每字节产生的 flush 流量' },
  },
  {
    name: 'random_compaction_work',
    unit: 'factor',
    title: {
      en: 'Compaction for each byte, with random keys',
      'zh-cn': '随机写入时每字节产生的 compaction 流量',
    },
  },
  {
    name: 'disk_write_speed',
    unit: 'B/s',
    title: { en: 'Speed of a TiKV’s disk for long writes', 'zh-cn': 'TiKV 磁盘的顺序写入速度' },
  },
];

export const traffic: readonly Formula[] = [
  {
    name: 'write_bytes',
    unit: 'B',
    expression: 'indexed_row_bytes',
    title: { en: 'Bytes that a write statement adds', 'zh-cn': '每条写语句写入的字节数' },
    explanation: {
      en: 'Row and index entries. If the plan has observed.ingest, that is used instead.',
      'zh-cn': '行与索引项；若规划文件给出 observed.ingest，则以其为准。',
    },
    source: assumed,
  },
  {
    name: 'write_rate',
    unit: 'B/s',
    expression: 'max(qps * write_share * write_bytes, new_data)',
    title: { en: 'Bytes written per second', 'zh-cn': '每秒写入字节数' },
    explanation: {
      en: 'One copy, before compression. What the data grows by must be written.',
      'zh-cn': '单副本，压缩前。不低于数据的增长速率。',
    },
    source: derived,
  },
  {
    name: 'scans_of_reads',
    unit: 'share',
    expression: '4 / 14',
    title: { en: 'Range scans among reads of unknown kind', 'zh-cn': '未细分的读语句中范围扫描的占比' },
    explanation: {
      en: 'The others are point gets. The models of CPU and of traffic both use this mix.',
      'zh-cn': '其余为点查。CPU 模型与流量模型均使用此比例。',
    },
    source: 'sysbench: oltp_read_only',
  },
  {
    name: 'scan_bytes',
    unit: 'B',
    expression: { low: '1.8 kB', mid: '11.5 kB', high: '140 kB' },
    title: { en: 'Answer of a range scan', 'zh-cn': '一次范围扫描返回的字节数' },
    explanation: {
      en: 'A scan returns less than it reads. Of the four by which the model of CPU is fitted, three return one column of 100 rows, 15 kB, and one returns a sum. The ends are answers of 10 and of 1,000 such rows.',
      'zh-cn':
        '扫描返回的数据少于读取的数据。CPU 模型所依据的四种扫描中，三种返回 100 行的一列（15 kB），一种只返回求和结果。上下限分别对应返回 10 行和 1,000 行。',
    },
    source: 'sysbench: oltp_read_only; TiDB documentation: tiproxy-performance-test',
  },
  {
    name: 'scan_rows',
    unit: 'factor',
    expression: 'min(max(scan_bytes / row_bytes, 1), 100)',
    title: { en: 'The same in whole rows', 'zh-cn': '折合的整行数' },
    explanation: {
      en: 'At least one row, and at most the hundred that it reads.',
      'zh-cn': '至少一行，至多为其读取的一百行。',
    },
    source: derived,
  },
  {
    name: 'rows_read',
    unit: 'factor',
    expression: { low: '1', mid: '1 + (scan_rows - 1) * scans_of_reads', high: 'scan_rows' },
    title: { en: 'Rows that a read of unknown kind returns', 'zh-cn': '未细分的读语句返回的行数' },
    explanation: {
      en: 'Between a point get and a scan. The plan’s statements narrow it.',
      'zh-cn': '介于点查与范围扫描之间。可用规划文件的 statements 细化。',
    },
    source: assumed,
  },
  {
    name: 'query_bytes',
    unit: 'B',
    expression: 'row_bytes * (point_share + write_share + scan_rows * range_share + rows_read * read_share)',
    title: { en: 'Bytes that a query moves', 'zh-cn': '每查询传输的字节数' },
    explanation: { en: 'A row, or the answer of a scan.', 'zh-cn': '一行，或一次扫描的返回结果。' },
    source: derived,
  },
  {
    name: 'tidb_traffic',
    unit: 'B/s',
    expression: 'qps * query_bytes',
    title: { en: 'What TiDB sends, and receives', 'zh-cn': 'TiDB 的收发流量' },
    explanation: {
      en: 'All servers together. What comes from TiKV goes on to the client, in the other direction of the line.',
      'zh-cn': '全部节点合计。来自 TiKV 的数据再发往客户端，使用线路的另一方向。',
    },
    source: derived,
  },
  {
    name: 'tikv_traffic',
    unit: 'B/s',
    expression: 'tidb_traffic + write_rate * (replicas - 1)',
    title: { en: 'What TiKV sends', 'zh-cn': 'TiKV 的发送流量' },
    explanation: { en: 'To TiDB, and to the other copies.', 'zh-cn': '发往 TiDB 以及其他副本。' },
    source: derived,
  },
  {
    name: 'crossing_traffic',
    unit: 'B/s',
    expression:
      'crossing_share * (tidb_traffic * crossing_reads + write_rate * (replicas + crossing_writes))',
    title: { en: 'Traffic between zones', 'zh-cn': '可用区间流量' },
    explanation: {
      en: 'With equal zones, of three copies two are in another zone than the leader, and so are two leaders of three.',
      'zh-cn': '各可用区相同时，三个副本中有两个、三个 leader 中有两个位于其他可用区。',
    },
    source: derived,
  },
  {
    name: 'scattered_share',
    unit: 'share',
    expression: { low: '25 %', mid: '50 %', high: '100 %' },
    title: { en: 'Compaction against that of random keys', 'zh-cn': 'compaction 流量相对随机写入的比例' },
    explanation: {
      en: 'Writes to neighbouring keys rewrite less. TPC-C had 5 bytes of compaction for each byte, inserts of 6 KiB had 14.',
      'zh-cn':
        '写入的 key 越集中，重写越少。实测每写入一字节，TPC-C 产生 5 字节 compaction，6 KiB 的插入产生 14 字节。',
    },
    source: 'TiDB documentation: performance-tuning-methods; the bounds are an assumption of Regionwise',
  },
  {
    name: 'background_work',
    unit: 'factor',
    expression: 'flush_work + random_compaction_work * scattered_share',
    title: { en: 'Background I/O for each byte written', 'zh-cn': '每写入一字节的后台 I/O' },
    explanation: {
      en: 'Flushes, compaction and Titan’s garbage collection, read and written.',
      'zh-cn': 'flush、compaction 与 Titan GC 的读写合计。',
    },
    source: derived,
  },
  {
    name: 'disk_work',
    unit: 'factor',
    expression: 'log_work + background_work',
    title: { en: 'Disk traffic for each byte written', 'zh-cn': '每写入一字节的磁盘流量' },
    explanation: {
      en: 'The logs and the background I/O, all on the data disk.',
      'zh-cn': '日志与后台 I/O 之和，均计入数据盘。',
    },
    source: derived,
  },
  {
    name: 'background_traffic',
    unit: 'B/s',
    expression: 'write_rate * min(replicas / stores, 1) * background_work',
    title: { en: 'Background I/O of a store', 'zh-cn': '单节点的后台 I/O' },
    explanation: {
      en: 'With writes spread evenly over the stores.',
      'zh-cn': '按写入均匀分布到各节点计算。',
    },
    source: derived,
  },
  {
    name: 'disk_saturation',
    unit: '/s',
    expression: 'disk_write_speed / (write_bytes * disk_work)',
    title: { en: 'Writes at which one disk saturates', 'zh-cn': '单块磁盘饱和时的写入速率' },
    explanation: {
      en: 'Write statements that the store applies, as leader or follower, with no reads beside them.',
      'zh-cn': '该节点作为 leader 或 follower 应用的写语句数，不计读取。',
    },
    source: derived,
  },
  {
    name: 'cluster_disk_saturation',
    unit: '/s',
    expression: 'disk_saturation * max(stores / replicas, 1)',
    title: { en: 'Writes at which all disks saturate', 'zh-cn': '全部磁盘饱和时的写入速率' },
    explanation: {
      en: 'Write statements of the application: each goes to every replica.',
      'zh-cn': '应用发出的写语句数：每条都写入全部副本。',
    },
    source: derived,
  },
  {
    name: 'hot_writes',
    unit: '/s',
    expression: 'qps * write_share * hot_share',
    title: { en: 'Writes to the hottest Region', 'zh-cn': '最热 Region 的写入速率' },
    explanation: {
      en: 'Rows with rising keys all go to the last Region of their table.',
      'zh-cn': 'key 递增的行都写入表的最后一个 Region。',
    },
    source: 'TiDB documentation: troubleshoot-hot-spot-issues',
  },
  {
    name: 'hot_region_rows',
    unit: '/s',
    expression: { low: '10000/1 s', mid: '25000/1 s', high: '200000/1 s' },
    title: { en: 'Rows that one Region takes', 'zh-cn': '单个 Region 可写入的行数' },
    explanation: {
      en: 'No ceiling is published. The middle value is the highest rate that a public test reached with a rising key. Measure yours and override it.',
      'zh-cn': '官方没有公布上限。中间值是公开测试中递增 key 达到的最高速率。请实测并覆盖此值。',
    },
    source: 'tikv/tikv#13594 (25,404 rows/s); the upper bound is an assumption of Regionwise',
  },
  {
    name: 'hot_region_bytes',
    unit: 'B/s',
    expression: { low: '10 MB/s', mid: '50 MB/s', high: '200 MB/s' },
    title: { en: 'Bytes that one Region takes', 'zh-cn': '单个 Region 可写入的字节数' },
    explanation: {
      en: 'One thread applies the log of a Region. No ceiling is published: measure yours and override it.',
      'zh-cn': '一个 Region 的日志由单个线程 apply。官方没有公布上限：请实测并覆盖此值。',
    },
    source: assumed,
  },
  {
    name: 'disk_traffic',
    unit: 'B/s',
    expression: 'write_rate * replicas * disk_work + disk_reads * 32 KiB',
    title: { en: 'What TiKV’s disks read and write', 'zh-cn': 'TiKV 磁盘的读写流量' },
    explanation: { en: 'All stores together.', 'zh-cn': '全部节点合计。' },
    source: derived,
  },
  {
    name: 'cold_share',
    unit: 'share',
    expression: { low: '5 %', mid: '20 %', high: '100 %' },
    title: { en: 'Reads that leave the hottest data', 'zh-cn': '热点数据之外的读取占比' },
    explanation: {
      en: 'With random keys all of them; most applications read what is new again and again.',
      'zh-cn': '随机访问时为全部；多数应用反复读取较新的数据。',
    },
    source: assumed,
  },
  {
    name: 'disk_reads',
    unit: '/s',
    expression:
      'qps * (point_share + range_share + read_share) * cold_share * max(1 - block_caches / data, 0)',
    title: { en: 'Reads that miss the block caches', 'zh-cn': '未命中 block cache 的读取' },
    explanation: {
      en: 'The caches of all stores hold so much of the data; a read of the rest takes a block from a disk.',
      'zh-cn': '各节点的缓存只能容纳部分数据；读取其余数据需从磁盘取一个 block。',
    },
    source: derived,
  },
  {
    name: 'disk_operations',
    unit: '/s',
    expression: 'disk_reads + write_rate * replicas * disk_work / 256 KiB',
    title: { en: 'Operations of TiKV’s disks', 'zh-cn': 'TiKV 磁盘的操作次数' },
    explanation: {
      en: 'A read each, and what is written in long pieces, of which clouds count 256 KiB as one.',
      'zh-cn': '每次读取一次；顺序写入按云盘规则每 256 KiB 计一次。',
    },
    source: derived,
  },
];
