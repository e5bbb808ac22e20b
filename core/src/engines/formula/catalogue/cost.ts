/** What all that is needed costs in a month of 730 hours. */
import { assumed, derived, type Formula, type Input } from '../formula';

export const costInputs: readonly Input[] = [
  {
    name: 'load_factor',
    unit: 'factor',
    title: { en: 'QPS of the billed month against today’s', 'zh-cn': '计费当月 QPS 与当前之比' },
  },
  {
    name: 'growth_factor',
    unit: 'factor',
    title: { en: 'New data of the billed month against today’s', 'zh-cn': '计费当月新增数据与当前之比' },
  },
];

export const cost: readonly Formula[] = [
  {
    name: 'object_cost',
    unit: 'USD/month',
    expression: 'object_bytes * s3_price',
    title: { en: 'Price of the data in S3', 'zh-cn': 'S3 中数据的费用' },
    explanation: {
      en: 'That of TiFlash with storage and compute apart. Requests are not in it: nobody has published their number.',
      'zh-cn': '存算分离架构的 TiFlash 数据。不含请求费用：官方没有公布请求次数。',
    },
    source: derived,
  },
  {
    name: 'mean_load',
    unit: 'share',
    expression: { low: '30 %', mid: '50 %', high: '100 %' },
    title: { en: 'Mean load, as a share of the peak', 'zh-cn': '平均负载占峰值的比例' },
    explanation: { en: 'Traffic is paid for by the byte, all day.', 'zh-cn': '流量全天按字节计费。' },
    source: assumed,
  },
  {
    name: 'billed_traffic',
    unit: 'B/s',
    expression:
      'crossing_traffic * load_factor * mean_load + crossing_share * replicas * \
max(new_data * growth_factor - write_rate * load_factor * mean_load, 0 B/s)',
    title: { en: 'Mean traffic between zones in the billed month', 'zh-cn': '计费当月可用区间的平均流量' },
    explanation: {
      en: 'It grows with the QPS. New data is copied in full, however low the mean load is.',
      'zh-cn': '随 QPS 增长。无论平均负载多低，新增数据都要完整复制。',
    },
    source: derived,
  },
  {
    name: 'traffic_cost',
    unit: 'USD/month',
    expression: 'billed_traffic * traffic_price',
    title: { en: 'Price of the traffic between zones', 'zh-cn': '可用区间流量的费用' },
    explanation: {
      en: 'Copies written to other zones, and queries whose leader is in another zone than their TiDB.',
      'zh-cn': '写往其他可用区的副本，以及 leader 与 TiDB 不在同一可用区的查询。',
    },
    source: derived,
  },
  {
    name: 'total_cost',
    unit: 'USD/month',
    expression: 'machine_price + object_cost + traffic_cost + backup_cost',
    title: { en: 'Price of all that is needed', 'zh-cn': '全部所需资源的费用' },
    explanation: {
      en: 'A month of 730 hours; each machine by the hours that it runs, shared ones once.',
      'zh-cn': '每月按 730 小时计；各机器按运行时长计费，共用的机器只计一次。',
    },
    source: derived,
  },
];
