import { tr } from '../../base/messages/message';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import type { PodSet } from '../../input/cluster/pod-set';
import { choiceFix, valueFix } from '../messages';
import { memoryLeast } from '../resources/memory/settings';
import type { Rule, Violation } from '../rule';
import { podSetsOf } from './pod-sets';
import { hasTokenRequests, tokenRequests } from './token-requests';

/** The number of cores from which an amount is taken to be millicores with a missing `m`. */
const coresMost = 1000;

export const resourceUnit: Rule = {
  code: 'k8s/resource-unit',
  severity: 'warning',
  title: tr('Memory or CPU in the wrong unit'),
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
  memory: tr('{text} of memory is too little for any server of TiDB to start. Did you mean {meant}?'),
  request: tr(
    'A request of {text} reserves almost no memory. The Pod starts, but a full Node evicts it first. Did you mean {meant}?',
  ),
  cpu: tr('{text} means that many whole cores, which no Node has. Did you mean {meant}?'),
  both: tr('Request {request}, with a limit of {limit}'),
};

type Resource = 'memory' | 'cpu';

/** Reports wrong units. Kubernetes rejects a request above its limit, so one fix corrects both. */
function* slipsOf(set: PodSet, resource: Resource): Iterable<Violation> {
  const { requests, limits } = set.container;
  const limit = limits[resource];
  // A TiDB Operator 2 group has one amount for both the request and the limit.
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
      ? choiceFix(messages.both, { request: newRequest ?? '', limit: meantLimit ?? '' }, edits)
      : edits.flatMap(({ at, newText }) => valueFix(at, newText));
  for (const { at, newText: meant } of meantRequest === undefined ? limitEdits : edits) {
    const template = resource === 'memory' && at === request ? messages.request : messages[resource];
    yield { at, template, args: { text: at.text, meant }, fixes };
  }
}

/** Returns the same number with the usual unit, or undefined if the amount is plausible as it is. */
function corrected(text: string, resource: Resource): string | undefined {
  const amount = parseKubernetesQuantity(text);
  const number = Number.parseFloat(text);
  if (amount === undefined || !(number > 0)) return undefined;
  if (resource === 'cpu') return amount < coresMost ? undefined : `${amount}m`;
  if (amount >= memoryLeast) return undefined;
  // No Pod has a thousand GiB, so a large number must mean MiB.
  return `${number}${number < 1000 ? 'Gi' : 'Mi'}`;
}
