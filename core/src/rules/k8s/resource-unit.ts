import { parseKubernetesQuantity } from '../../base/units/bytes';
import type { PodSet } from '../../input/cluster/pod-set';
import { choiceFix, valueFix } from '../messages';
import { memoryLeast } from '../resources/memory/settings';
import type { Rule, Violation } from '../rule';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';
import { hasTokenRequests, tokenRequests } from './token-requests';

/** More than any machine has. */
const coresMost = 1000;

export const resourceUnit: Rule = {
  code: 'k8s/resource-unit',
  severity: 'warning',
  title: { en: 'Memory or CPU in the wrong unit', 'zh-cn': '内存或 CPU 的单位写错' },
  why: {
    en: 'Kubernetes takes memory in bytes and CPU in cores: `memory: 16` are 16 bytes, and `cpu: 8000` are 8,000 cores, not 8. With a \
limit below 64 MiB no server of TiDB starts. With such a request it starts, but a full Node evicts it first. A Pod that asks for more \
cores than any Node has stays Pending.\n\nBeside a request of less than one core, a tiny request of memory is taken as intended. \
The fix then requests the limit, or without a limit what `size` expects the Pod to use.',
    'zh-cn':
      'Kubernetes 中内存以字节、CPU 以核为单位：`memory: 16` 是 16 字节，`cpu: 8000` 是 8000 核而不是 8 核。limits 不足 64 MiB 时 TiDB 的任何组件都无法启动；requests 过小时可以启动，但 Node 内存不足时会最先被驱逐；\
请求的核数超过所有 Node 时，Pod 会一直处于 Pending。\n\n如果 CPU 的 requests 也不足 1 核，则认为极小的内存 requests 是有意为之，修复时改为 limits 的值；没有 limits 时改为 `size` 预计的用量。',
  },
  sources: ['https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/'],
  liveCheck: 'kubectl describe pod',
  example: {
    bad: tidbCluster({ tikv: 'limits:\n  memory: 32Mi' }),
    good: tidbCluster({ tikv: 'limits:\n  memory: 32Gi' }),
  },
  onFragments: true,
  check: function* (cluster, { plan }) {
    const tokens = podSetsOf(cluster).filter(hasTokenRequests);
    yield* tokenRequests(cluster, plan, tokens);
    for (const set of podSetsOf(cluster)) {
      if (!tokens.includes(set)) yield* slipsOf(set, 'memory');
      yield* slipsOf(set, 'cpu');
    }
  },
};

const messages = {
  memory: {
    en: '{text} of memory is too little for any server of TiDB to start. Did you mean {meant}?',
    'zh-cn': '内存 {text} 太小，TiDB 的任何组件都无法启动。是否应为 {meant}？',
  },
  request: {
    en: 'A request of {text} reserves almost no memory. The Pod starts, but a full Node evicts it first. Did you mean {meant}?',
    'zh-cn':
      'requests 为 {text}，几乎没有预留内存。Pod 可以启动，但 Node 内存不足时会最先被驱逐。是否应为 {meant}？',
  },
  cpu: {
    en: '{text} means that many whole cores, which no Node has. Did you mean {meant}?',
    'zh-cn': '{text} 表示整核数，没有 Node 有这么多核。是否应为 {meant}？',
  },
  both: {
    en: 'Request {request}, with a limit of {limit}',
    'zh-cn': '将 requests 改为 {request}，limits 改为 {limit}',
  },
};

type Resource = 'memory' | 'cpu';

/** Kubernetes refuses a request above its limit, so the two are corrected together. */
function* slipsOf(set: PodSet, resource: Resource): Iterable<Violation> {
  const { requests, limits } = set.container;
  const limit = limits[resource];
  // A group of TiDB Operator v2 has one amount for both.
  const request = requests[resource] === limit ? undefined : requests[resource];
  const [meantRequest, meantLimit] = [request, limit].map((at) => at && corrected(at.text, resource));
  const [wanted, most] = [meantRequest ?? request?.text, meantLimit ?? limit?.text];
  const isAbove =
    (parseKubernetesQuantity(wanted ?? '') ?? 0) > (parseKubernetesQuantity(most ?? '') ?? Infinity);
  const newRequest = isAbove ? most : meantRequest;
  const requestEdits = request && newRequest ? [{ at: request, newText: newRequest }] : [];
  const limitEdits = limit && meantLimit ? [{ at: limit, newText: meantLimit }] : [];
  const edits = [...requestEdits, ...limitEdits];
  const fixes =
    edits.length === 2
      ? [choiceFix(messages.both, { request: newRequest ?? '', limit: meantLimit ?? '' }, edits)]
      : edits.map(({ at, newText }) => valueFix(at, newText));
  for (const { at, newText: meant } of meantRequest === undefined ? limitEdits : edits) {
    const template = resource === 'memory' && at === request ? messages.request : messages[resource];
    yield { at, template, args: { text: at.text, meant }, fixes };
  }
}

/** The same number in the usual unit; nothing if the amount is plausible as it is. */
function corrected(text: string, resource: Resource): string | undefined {
  const amount = parseKubernetesQuantity(text);
  const number = Number.parseFloat(text);
  if (amount === undefined || !(number > 0)) return undefined;
  if (resource === 'cpu') return amount < coresMost ? undefined : `${amount}m`;
  if (amount >= memoryLeast) return undefined;
  // Nobody has a thousand gibibytes for one Pod.
  return `${number}${number < 1000 ? 'Gi' : 'Mi'}`;
}
