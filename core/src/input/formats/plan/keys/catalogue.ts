/** `catalogue`: the machines from which `design` chooses. */
import { sizedRoles } from '../../../../base/facts/hardware';
import type { KeySpec } from '../../schema/key-spec';
import { machine } from './machine';
import { price } from './types';

export const builtInCatalogues = ['generic', 'aws'] as const;

export const environments = ['production', 'test'] as const;

export const catalogue: readonly KeySpec[] = [
  {
    path: 'catalogue',
    type: { kind: 'list', words: builtInCatalogues },
    description: {
      en: 'The machines from which `regionwise design` chooses: a list, `generic` for built-in machines with relative costs, or `aws` for EC2 with list prices.',
      'zh-cn':
        '`regionwise design` 可选用的机型：列表、`generic`（内置机型，使用相对成本）或 `aws`（EC2 机型及目录价）。',
    },
    fallback: 'generic',
  },
  {
    path: 'catalogue[]',
    type: { kind: 'map' },
    description: { en: 'One kind of machine.', 'zh-cn': '一种机型。' },
  },
  {
    path: 'catalogue[].name',
    type: { kind: 'text' },
    description: { en: 'Name of the machine.', 'zh-cn': '机型名称。' },
    example: 'large',
  },
  ...machine('catalogue[]')
    .filter(({ path }) => /\.(?:cpu|memory|disk)$/.test(path))
    .map((spec) =>
      spec.path.endsWith('disk')
        ? {
            ...spec,
            description: {
              en: 'The data disk of the machine. Without one, it runs only TiDB or TiProxy.',
              'zh-cn': '机器的数据盘。没有数据盘的机型只能运行 TiDB 或 TiProxy。',
            },
          }
        : spec,
    ),
  ...machine('catalogue[]')
    .filter(({ path }) => /\.(?:iops|bandwidth)$/.test(path))
    .map((spec) => ({
      ...spec,
      path: spec.path.replace('.disks[]', ''),
      description: spec.path.endsWith('iops')
        ? { en: 'Operations per second of the data disk.', 'zh-cn': '数据盘的每秒操作数。' }
        : { en: 'Bytes that the data disk reads or writes per second.', 'zh-cn': '数据盘的每秒读写字节数。' },
    })),
  {
    path: 'catalogue[].price',
    type: { ...price, interval: false },
    description: {
      en: 'Price of one machine. Give it for all machines or for none.',
      'zh-cn': '单台价格。须为全部机型填写，或全部不填。',
    },
    example: '1.2 USD/h',
  },
  {
    path: 'catalogue[].for',
    type: { kind: 'list' },
    description: {
      en: 'The components that the machine may run: `pd`, `tidb`, `tikv`, `tiflash`, `tiproxy`, `ticdc` or `monitoring`. By default, any but monitoring.',
      'zh-cn':
        '该机型可运行的组件：`pd`、`tidb`、`tikv`、`tiflash`、`tiproxy`、`ticdc` 或 `monitoring`。默认为监控以外的全部组件。',
    },
  },
  {
    path: 'catalogue[].for[]',
    type: { kind: 'word', words: sizedRoles },
    description: { en: 'A component.', 'zh-cn': '一个组件。' },
    example: 'tikv',
  },
  {
    path: 'catalogue[].available',
    type: { kind: 'integer', min: 0, max: 1_000_000 },
    description: {
      en: 'How many such machines there are, for all components together. By default, any number.',
      'zh-cn': '该机型的可用台数（各组件合计）。默认不限。',
    },
    example: '12',
  },
  {
    path: 'environment',
    type: { kind: 'word', words: environments },
    description: {
      en: 'What a cluster from `regionwise design` is for. With `test`, it may take the small machines that TiDB documents for tests, and monitoring shares a machine.',
      'zh-cn':
        '`regionwise design` 所设计集群的用途。设为 `test` 时可选用 TiDB 文档中用于测试的小规格机型，监控也不再独占机器。',
    },
    fallback: 'production',
    example: 'test',
  },
  {
    path: 'sharing',
    type: { kind: 'list' },
    description: {
      en: 'What may share a machine in a TiUP cluster from `regionwise design`: `pd` for PD beside TiDB, `tikv` for several stores on a machine with more than 4 TB. By default, each node has its own machine.',
      'zh-cn':
        '`regionwise design` 设计 TiUP 集群时允许的混部方式：`pd` 表示 PD 与 TiDB 混部，`tikv` 表示磁盘超过 4 TB 的机器运行多个 TiKV。默认每个节点独占一台机器。',
    },
  },
  {
    path: 'sharing[]',
    type: { kind: 'word', words: ['pd', 'tikv'] },
    description: { en: 'A component.', 'zh-cn': '一个组件。' },
    example: 'pd',
  },
];
