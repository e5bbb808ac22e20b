/**
 * Defines the formulas for the load of TiProxy and TiCDC. Expressions also use the names of formulas and inputs from
 * the other files in this folder.
 */
import { tr } from '../../../base/messages/message';
import { derivedSource, type Formula } from '../formula';

const proxyTestSource = 'TiDB documentation: tiproxy-performance-test';

export const companionFormulas: readonly Formula[] = [
  {
    name: 'tiproxy_core_queries',
    unit: '/s',
    expression: { low: '25000/1 s', mid: '29000/1 s', high: '31000/1 s' },
    title: tr('Small queries that a core of TiProxy forwards'),
    explanation: tr('Measured with sysbench, without TLS.'),
    source: proxyTestSource,
  },
  {
    name: 'tiproxy_core_bytes',
    unit: 'B/s',
    expression: { low: '250 MB/s', mid: '500 MB/s', high: '550 MB/s' },
    title: tr('Bytes that a core of TiProxy forwards'),
    explanation: tr('Fitted to results of 10, 100 and 1,000 rows.'),
    source: proxyTestSource,
  },
  {
    name: 'tiproxy_cores_busy',
    unit: 'cores',
    expression: '(qps / tiproxy_core_queries + tidb_traffic / tiproxy_core_bytes) * 1 cores',
    title: tr('Busy cores of TiProxy'),
    explanation: tr('Every query and its result pass through a proxy.'),
    source: derivedSource,
  },
  {
    name: 'all_tiproxy_connections',
    unit: 'B',
    expression: 'connections * 4 * proxy_buffer',
    title: tr('Memory of all connections in TiProxy'),
    explanation: tr('Of all proxies together.'),
    source: derivedSource,
  },
  {
    name: 'changed_rows',
    unit: '/s',
    expression: 'qps * write_share',
    title: tr('Changed rows that TiCDC reads'),
    explanation: tr('One row for each write, unless workload.cdc gives the number.'),
    source: derivedSource,
  },
  {
    name: 'changefeed_traffic',
    unit: 'B/s',
    expression: 'write_rate',
    title: tr('Changed bytes that TiCDC reads'),
    explanation: tr('All writes, unless workload.cdc gives the number of rows.'),
    source: derivedSource,
  },
  {
    name: 'ticdc_node_rows',
    unit: '/s',
    expression: { low: '10000/1 s', mid: '30000/1 s', high: '60000/1 s' },
    title: tr('Rows that a TiCDC node of 16 cores replicates'),
    explanation: tr(
      '30,000 a second were measured into Kafka, and 10,000 into S3. Before v6.5 it was 4,000.',
    ),
    source: 'TiDB documentation: release-6.5.0, ticdc-performance-tuning-methods',
  },
  {
    name: 'ticdc_node_bytes',
    unit: 'B/s',
    expression: '190 MiB/s',
    title: tr('Bytes that a TiCDC node of 16 cores replicates'),
    explanation: tr('The limit for wide rows.'),
    source: 'TiDB documentation: ticdc-architecture',
  },
  {
    name: 'ticdc_cores_needed',
    unit: 'cores',
    expression: 'max(changed_rows / ticdc_node_rows, changefeed_traffic / ticdc_node_bytes) * 16 cores',
    title: tr('Cores that TiCDC needs'),
    explanation: tr(
      'The published rates are sustained rates, so no reserve is added. The changes must spread over the nodes.',
    ),
    source: derivedSource,
  },
];
