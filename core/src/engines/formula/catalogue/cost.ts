/** What all that is needed costs in a month of 730 hours. */
import { assumed, derived, type Formula } from '../formula';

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
    name: 'traffic_cost',
    unit: 'USD/month',
    expression: 'crossing_traffic * mean_load * traffic_price',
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
    expression: 'machine_price + object_cost + traffic_cost',
    title: { en: 'Price of all that is needed', 'zh-cn': '全部所需资源的费用' },
    explanation: {
      en: 'A month of 730 hours; each machine by the hours that it runs, shared ones once.',
      'zh-cn': '每月按 730 小时计；各机器按运行时长计费，共用的机器只计一次。',
    },
    source: derived,
  },
];
