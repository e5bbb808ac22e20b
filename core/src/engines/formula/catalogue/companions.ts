/** The load of TiProxy and TiCDC. The same in both profiles. */
import { derived, type Formula } from '../formula';

const proxyTest = 'TiDB documentation: tiproxy-performance-test';

export const companions: readonly Formula[] = [
  {
    name: 'tiproxy_core_queries',
    unit: '/s',
    expression: { low: '25000/1 s', mid: '29000/1 s', high: '31000/1 s' },
    title: { en: 'Small queries that a core of TiProxy passes', 'zh-cn': 'TiProxy 单核可转发的小查询数' },
    explanation: { en: 'Measured with sysbench, without TLS.', 'zh-cn': '由 sysbench 测得，未启用 TLS。' },
    source: proxyTest,
  },
  {
    name: 'tiproxy_core_bytes',
    unit: 'B/s',
    expression: { low: '250 MB/s', mid: '500 MB/s', high: '550 MB/s' },
    title: { en: 'Bytes that a core of TiProxy passes', 'zh-cn': 'TiProxy 单核可转发的字节数' },
    explanation: {
      en: 'Fitted to answers of 10, 100 and 1,000 rows.',
      'zh-cn': '按返回 10、100 和 1,000 行的测试结果拟合。',
    },
    source: proxyTest,
  },
  {
    name: 'tiproxy_cores_busy',
    unit: 'cores',
    expression: '(qps / tiproxy_core_queries + tidb_traffic / tiproxy_core_bytes) * 1 cores',
    title: { en: 'Busy cores of TiProxy', 'zh-cn': 'TiProxy 占用的核数' },
    explanation: { en: 'Every query and its answer pass a proxy.', 'zh-cn': '每条查询及其结果都经过代理。' },
    source: derived,
  },
  {
    name: 'all_tiproxy_connections',
    unit: 'B',
    expression: 'connections * 4 * proxy_buffer',
    title: { en: 'Memory of all connections in TiProxy', 'zh-cn': 'TiProxy 全部连接占用的内存' },
    explanation: { en: 'Of all proxies together.', 'zh-cn': '全部代理节点合计。' },
    source: derived,
  },
  {
    name: 'changed_rows',
    unit: '/s',
    expression: 'qps * write_share',
    title: { en: 'Changed rows that TiCDC reads', 'zh-cn': 'TiCDC 读取的变更行数' },
    explanation: {
      en: 'One row for each write, unless workload.cdc gives the number.',
      'zh-cn': '按每条写入语句一行计算，除非 workload.cdc 给出了具体数值。',
    },
    source: derived,
  },
  {
    name: 'changefeed_traffic',
    unit: 'B/s',
    expression: 'write_rate',
    title: { en: 'Changed bytes that TiCDC reads', 'zh-cn': 'TiCDC 读取的变更字节数' },
    explanation: {
      en: 'All writes, unless workload.cdc gives the number of rows.',
      'zh-cn': '按全部写入计算，除非 workload.cdc 给出了行数。',
    },
    source: derived,
  },
  {
    name: 'ticdc_node_rows',
    unit: '/s',
    expression: { low: '10000/1 s', mid: '30000/1 s', high: '60000/1 s' },
    title: { en: 'Rows that a TiCDC node of 16 cores copies', 'zh-cn': '16 核 TiCDC 节点可同步的行数' },
    explanation: {
      en: '30,000 a second were measured into Kafka, and 10,000 into S3. Before v6.5 it was 4,000.',
      'zh-cn': '实测同步到 Kafka 为每秒 30,000 行，到 S3 为 10,000 行。v6.5 之前为 4,000 行。',
    },
    source: 'TiDB documentation: release-6.5.0, ticdc-performance-tuning-methods',
  },
  {
    name: 'ticdc_node_bytes',
    unit: 'B/s',
    expression: '190 MiB/s',
    title: { en: 'Bytes that a TiCDC node of 16 cores copies', 'zh-cn': '16 核 TiCDC 节点可同步的字节数' },
    explanation: { en: 'The limit for wide rows.', 'zh-cn': '宽行场景下的上限。' },
    source: 'TiDB documentation: ticdc-architecture',
  },
  {
    name: 'ticdc_cores_needed',
    unit: 'cores',
    expression: 'max(changed_rows / ticdc_node_rows, changefeed_traffic / ticdc_node_bytes) * 16 cores',
    title: { en: 'Cores that TiCDC needs', 'zh-cn': 'TiCDC 所需核数' },
    explanation: {
      en: 'Nodes keep up the published rates, so these include the reserve. The changes must spread over the nodes.',
      'zh-cn': '公布的速率是节点可持续达到的，因此已含余量。前提是变更能分散到各节点。',
    },
    source: derived,
  },
];
