import { tr } from '../../base/messages/message';
import { parseKubernetesQuantity } from '../../base/units/bytes';
import type { PodSet } from '../../input/cluster/pod-set';
import { choiceFix, valueFix } from '../messages';
import { minServerMemoryBytes } from '../resources/memory/settings';
import type { Rule, Violation } from '../rule';
import { podSetsOf } from './pod-sets';
import { hasTinyRequests, tinyRequestViolations } from './tiny-requests';

/** No Node has this many cores, so an amount at or above it must be millicores that lack their `m`. */
const implausibleCores = 1000;

export const resourceUnit: Rule = {
  code: 'k8s/resource-unit',
  severity: 'warning',
  title: tr('Memory or CPU in the wrong unit'),
  onFragments: true,
  check: function* (cluster, { plan }) {
    // Some sets of Pods request almost nothing on purpose. They get a finding of their own, and their memory is not
    // checked for a wrong unit.
    const setsWithTinyRequests = podSetsOf(cluster).filter(hasTinyRequests);
    yield* tinyRequestViolations(cluster, plan, setsWithTinyRequests);
    for (const set of podSetsOf(cluster)) {
      if (!setsWithTinyRequests.includes(set)) yield* wrongUnitsOf(set, 'memory');
      yield* wrongUnitsOf(set, 'cpu');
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

/**
 * Reports a request or a limit with a wrong unit. The fix corrects both together, because Kubernetes rejects a request
 * above its limit.
 */
function* wrongUnitsOf(set: PodSet, resource: Resource): Iterable<Violation> {
  const { requests, limits } = set.container;
  const limit = limits[resource];
  // A TiDB Operator v2 group has one amount for both the request and the limit. It is checked once, as the limit.
  const request = requests[resource] === limit ? undefined : requests[resource];
  const [correctedRequest, correctedLimit] = [request, limit].map(
    (at) => at && withLikelyUnit(at.text, resource),
  );
  const [intendedRequest, intendedLimit] = [correctedRequest ?? request?.text, correctedLimit ?? limit?.text];
  const exceedsLimit =
    (parseKubernetesQuantity(intendedRequest ?? '') ?? 0) >
    (parseKubernetesQuantity(intendedLimit ?? '') ?? Infinity);
  const newRequest = exceedsLimit ? intendedLimit : correctedRequest;
  const requestEdits = request && newRequest ? [{ at: request, newText: newRequest }] : [];
  const limitEdits = limit && correctedLimit ? [{ at: limit, newText: correctedLimit }] : [];
  const edits = [...requestEdits, ...limitEdits];
  const fixes =
    edits.length === 2
      ? choiceFix(messages.both, { request: newRequest ?? '', limit: correctedLimit ?? '' }, edits)
      : edits.flatMap(({ at, newText }) => valueFix(at, newText));
  // The fix may lower a request just to fit the corrected limit. Such a request is not reported.
  for (const { at, newText: meant } of correctedRequest === undefined ? limitEdits : edits) {
    const template = resource === 'memory' && at === request ? messages.request : messages[resource];
    yield { at, template, args: { text: at.text, meant }, fixes };
  }
}

/** Returns the same number with the unit that was probably meant, or undefined if the amount is plausible as it is. */
function withLikelyUnit(text: string, resource: Resource): string | undefined {
  const amount = parseKubernetesQuantity(text);
  const number = Number.parseFloat(text);
  if (amount === undefined || !(number > 0)) return undefined;
  if (resource === 'cpu') return amount < implausibleCores ? undefined : `${amount}m`;
  if (amount >= minServerMemoryBytes) return undefined;
  // No Pod has a thousand GiB, so a large number must mean MiB.
  return `${number}${number < 1000 ? 'Gi' : 'Mi'}`;
}
