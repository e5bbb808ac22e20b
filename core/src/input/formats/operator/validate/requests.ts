/** Kubernetes refuses a container that requests more than its limit. */
import type { Finding } from '../../../../base/findings/finding';
import { message, tr } from '../../../../base/messages/message';
import { asMap, asScalar, find } from '../../../../base/text/tree/walk';
import { parseKubernetesQuantity } from '../../../../base/units/bytes';
import { edit, problem } from '../problem';
import type { Component } from './component';

const messages = {
  above: tr('{path} is {request}, above the limit of {limit}. Kubernetes refuses these Pods.'),
  raise: tr('Raise the limit to {request}'),
  lower: tr('Lower the request to {limit}'),
};

/** `storage` is left out: it is the volume's size, not a resource of the container. */
export function checkRequests(component: Component): Finding[] {
  return ['cpu', 'memory', 'ephemeral-storage'].flatMap((resource) => {
    const [request, limit] = ['requests', 'limits'].map((key) =>
      asScalar(find(asMap(find(component.map, key)?.value), resource)?.value),
    );
    if (request === undefined || limit === undefined) return [];
    const [wanted, most] = [request, limit].map(({ text }) => parseKubernetesQuantity(text));
    if (wanted === undefined || most === undefined || wanted <= most) return [];
    const args = { path: `${component.path}.requests.${resource}`, request: request.text, limit: limit.text };
    const fixes = [
      edit(message(messages.raise, args), false, limit, request.block.text.slice(request.from, request.to)),
      edit(message(messages.lower, args), false, request, limit.block.text.slice(limit.from, limit.to)),
    ];
    return [problem('operator/requests-above-limits', request, messages.above, args, args.path, fixes)];
  });
}
