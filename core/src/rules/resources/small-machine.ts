import { advisedShapes, testShapes } from '../../base/facts/hardware';
import { printBytes } from '../../base/units/print';
import { smallStoresOf } from '../../model/capacity/limit/small-stores';
import type { Rule } from '../rule';
import { storesIn } from './example';

const plan = 'objectives: { survive: zone }\nhardware:\n  tikv: { cpu: 16, memory: 64 GiB }\n';

const messages = {
  tests: {
    en: '{store} has less than {cores} cores or {memory} of memory, the least that is documented even for tests (stores like it: {count}). Use larger machines, or write `objectives.survive: none` for a test cluster.',
    'zh-cn':
      '{store} 低于文档对测试环境的最低要求（{cores} 核、{memory} 内存），同类 store 共 {count} 个。请使用更大的机器；若为测试集群，请写 `objectives.survive: none`。',
  },
  production: {
    en: '{store} has less than {cores} cores or {memory} of memory, the least that is documented for production (stores like it: {count}).',
    'zh-cn': '{store} 低于文档对生产环境的最低要求（{cores} 核、{memory} 内存），同类 store 共 {count} 个。',
  },
};

export const smallMachine: Rule = {
  code: 'resources/small-machine',
  severity: 'warning',
  title: { en: 'A TiKV on too small a machine', 'zh-cn': 'TiKV 的机器规格过低' },
  why: {
    en: 'TiDB’s documentation asks for 16 cores and 64 GB for each TiKV in production, and for 8 cores and 32 GB in tests. With \
less, compaction, snapshots and Raft compete with the queries, and a repair slows the service. The rule applies where the plan \
asks to survive a failure. Between the two sizes it only informs.',
    'zh-cn':
      'TiDB 文档要求生产环境每个 TiKV 至少 16 核、64 GB，测试环境至少 8 核、32 GB。低于此配置时，compaction、快照和 Raft 会与查询争抢\
资源，补副本时服务变慢。仅当规划文件要求承受故障时检查；介于两种配置之间时仅作提示。',
  },
  sources: ['https://docs.pingcap.com/tidb/stable/hardware-and-software-requirements'],
  example: {
    bad: `global:\n  resource_control: { cpu_quota: 200% }\n${storesIn(1)}`,
    good: storesIn(1),
    beside: { 'topology.plan.yaml': plan },
  },
  check: function* (cluster, context) {
    if ((context.plan?.objectives.survive?.unit ?? 'nothing') === 'nothing') return;
    const small = smallStoresOf(cluster);
    const [first] = small;
    if (first === undefined) return;
    const { instance, isBelowTests } = first;
    const least = isBelowTests ? testShapes.tikv : advisedShapes.physical.tikv;
    yield {
      at: instance.head,
      template: isBelowTests ? messages.tests : messages.production,
      args: {
        store: instance.id,
        cores: least.cpuCores,
        memory: printBytes(least.memoryBytes),
        count: small.filter((one) => one.isBelowTests === isBelowTests).length,
      },
      ...(!isBelowTests && { severity: 'information' }),
    };
  },
};
