import type { Rule } from '../rule';
import { exampleWith } from './judge';
import { refusalsOf } from './refusals';

export const contradiction: Rule = {
  code: 'config/contradiction',
  severity: 'error',
  onFragments: true,
  title: {
    en: 'Settings that a server does not take together',
    'zh-cn': '服务不能同时接受的配置',
  },
  why: {
    en: 'At their start TiKV and PD compare settings with each other and refuse to run if they contradict. They compare the values in \
force: an instance’s own settings over `server_configs`, over the defaults of the version and what is derived from them. So one line can \
be enough: `coprocessor.region-max-size: 144MB` is below the split size of v8.4 and later.\n\nThe cores and the memory come from the Pod’s \
limits, `resource_control` or the plan. A comparison with a machine that is not known gives no finding. Where the start depends on a \
limit of the system, it is a warning. If no file gives the version and a recent one accepts the settings, it is information.',
    'zh-cn':
      'TiKV 和 PD 启动时会比较配置项之间的关系，相互矛盾时拒绝启动。比较的是实际生效的值：实例配置优先于 `server_configs`，其次是该版本的默认值及其推导值。\
因此一行配置也可能出错：例如 `coprocessor.region-max-size: 144MB` 小于 v8.4 及以后版本的分裂大小。\n\n核数和内存取自 Pod 的 limits、\
`resource_control` 或规划文件。机器规格未知时，不报告依赖机器的比较。能否启动取决于系统限制时为警告。没有文件说明版本、且某个较新版本能接受该配置时，仅作提示。',
  },
  sources: [
    'tikv/tikv: src/config/mod.rs, TikvConfig::validate and compatible_adjust',
    'tikv/tikv: components/raftstore/src/store/config.rs, validate',
    'tikv/tikv: components/raftstore/src/coprocessor/config.rs, validate',
    'tikv/pd: pkg/schedule/config/config.go, Validate',
  ],
  example: {
    bad: exampleWith(
      'v8.5.7',
      'tikv:\n  raftstore.raft-heartbeat-ticks: 10\n  server.grpc-keepalive-time: 20s',
    ),
    good: exampleWith(
      'v8.5.7',
      'tikv:\n  raftstore.raft-heartbeat-ticks: 5\n  server.grpc-keepalive-time: 20s',
    ),
  },
  check: (cluster, context) => refusalsOf('config/contradiction', cluster, context),
};
