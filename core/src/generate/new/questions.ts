/** The questions of `new`. */
import type { Template } from '../../base/messages/message';
import { choice, type QuestionRow } from './question';
import { replicas, type Wishes } from './wishes';

/** A question, given the answers before it. */
type RowOf = (known: Partial<Wishes>) => Omit<QuestionRow, 'id'>;

const plain = (value: string, detail: Template) => choice(value, undefined, detail);

/** In the order in which they are asked. */
export const questions: Readonly<Record<keyof Wishes, RowOf>> = {
  platform: () => ({
    title: { en: 'Where will TiDB run?', 'zh-cn': 'TiDB 将运行在哪里？' },
    choices: [
      {
        value: 'tiup',
        label: { en: 'Machines, with TiUP', 'zh-cn': '物理机或虚拟机，使用 TiUP' },
        detail: {
          en: 'a topology.yaml for tiup cluster deploy',
          'zh-cn': '用于 tiup cluster deploy 的 topology.yaml',
        },
      },
      {
        value: 'kubernetes',
        label: { en: 'Kubernetes, with TiDB Operator', 'zh-cn': 'Kubernetes，使用 TiDB Operator' },
        detail: { en: 'a TidbCluster for kubectl apply', 'zh-cn': '用于 kubectl apply 的 TidbCluster' },
      },
    ],
    suggested: 'tiup',
  }),
  machines: ({ platform }) => ({
    title: { en: 'How many machines?', 'zh-cn': '有多少台机器？' },
    choices: [
      plain('3', {
        en: 'everything on each: the fewest that can lose a machine',
        'zh-cn': '每台部署所有组件：可承受单机故障的最小规模',
      }),
      plain('6', { en: '3 for SQL and PD, 3 for data', 'zh-cn': '3 台用于 SQL 和 PD，3 台存放数据' }),
      plain('9', { en: '3 for SQL and PD, 6 for data', 'zh-cn': '3 台用于 SQL 和 PD，6 台存放数据' }),
      plain('1', { en: 'to try it out', 'zh-cn': '用于试用' }),
    ],
    suggested: '3',
    hint:
      platform === 'kubernetes'
        ? { en: 'Choose, or type another number', 'zh-cn': '选择，或输入其他数字' }
        : {
            en: 'Choose, or type another number or the addresses: 10.0.1.1, 10.0.1.2, …',
            'zh-cn': '选择，或输入其他数字或机器地址：10.0.1.1, 10.0.1.2, …',
          },
  }),
  zones: ({ machines }) => ({
    title: { en: 'In how many zones are they?', 'zh-cn': '机器分布在多少个可用区？' },
    choices: [
      plain('1', { en: 'one data centre, or not sure', 'zh-cn': '一个机房，或不确定' }),
      plain('2', {
        en: 'one zone would hold two of the three copies',
        'zh-cn': '其中一个会持有三个副本中的两个',
      }),
      plain('3', { en: 'a whole zone may fail', 'zh-cn': '可承受整个可用区故障' }),
    ].filter(({ value }) => Number(value) <= (machines?.count ?? replicas)),
    suggested: '1',
    hint: {
      en: 'Choose, or type another number or the names: eu-1a, eu-1b, eu-1c',
      'zh-cn': '选择，或输入其他数字或可用区名称：eu-1a, eu-1b, eu-1c',
    },
  }),
  survive: ({ machines, zones }) => {
    const isTrial = (machines?.count ?? 0) < replicas;
    const hasZones = (zones?.count ?? 0) >= replicas;
    const takesZones = hasZones ? undefined : { en: 'takes three zones', 'zh-cn': '需要三个可用区' };
    const takesMachines = isTrial ? { en: 'takes three machines', 'zh-cn': '需要三台机器' } : undefined;
    const nothing = choice('nothing', { en: 'Nothing: this is a trial', 'zh-cn': '无需容错：仅供试用' });
    const widest = hasZones ? 'zone' : 'machine';
    return {
      title: { en: 'What may fail while it keeps serving?', 'zh-cn': '发生哪种故障时仍须提供服务？' },
      choices: [
        choice('zone', { en: 'Any one zone', 'zh-cn': '任意 1 个可用区' }, takesZones),
        choice('machine', { en: 'Any one machine', 'zh-cn': '任意 1 台机器' }, takesMachines),
        ...(isTrial ? [nothing] : []),
      ],
      suggested: isTrial ? 'nothing' : widest,
    };
  },
  data: () => ({
    title: { en: 'How much data will it hold?', 'zh-cn': '需要存储多少数据？' },
    choices: ['100 GB', '500 GB', '2 TB', '10 TB'].map((amount) => choice(amount)),
    suggested: '500 GB',
    hint: {
      en: 'One copy with indexes. Choose, or type another amount: 750 GB',
      'zh-cn': '单副本，含索引。选择，或输入其他数值：750 GB',
    },
  }),
};
