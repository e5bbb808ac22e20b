import { refusedValueCode } from '../../input/config/validation/pd';
import { exampleWith } from '../config/judge';
import { refusalsOf } from '../config/refusals';
import type { Rule } from '../rule';

export const refusedValue: Rule = {
  code: refusedValueCode,
  severity: 'error',
  onFragments: true,
  title: { en: 'A value that PD does not start with', 'zh-cn': '导致 PD 无法启动的配置值' },
  why: {
    en: 'PD and its embedded etcd check some values at their start, beyond their type. A deployment may not \
warn you: `pd-server --config-check` does not run the checks of etcd, and from v7.0 it exits with 0 even when it \
refuses the file, so TiUP goes on to restart PD.',
    'zh-cn':
      'PD 及其内嵌的 etcd 启动时除类型外还会检查部分配置值。部署过程未必有提示：`pd-server --config-check` \
不执行 etcd 的检查，且自 v7.0 起即使拒绝配置文件，退出码也为 0，TiUP 会继续重启 PD。',
  },
  sources: [
    'tikv/pd: server/config/config.go, Adjust and GenEmbedEtcdConfig',
    'tikv/pd: pkg/schedule/config/config.go, Validate',
    'tikv/pd: cmd/pd-server/main.go',
    'etcd-io/etcd: server/embed/config.go, Validate',
  ],
  example: {
    bad: exampleWith('v8.5.7', 'pd:\n  pd-server.dashboard-address: 10.0.1.1:2379'),
    good: exampleWith('v8.5.7', 'pd:\n  pd-server.dashboard-address: http://10.0.1.1:2379'),
  },
  check: (cluster, context) => refusalsOf(refusedValueCode, cluster, context),
};
