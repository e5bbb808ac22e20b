/** Draws questions for the scheduler: may this Pod run on that Node, beside the Pods that run already? */

import type { RandomStream } from '#core/base/random';
import { gib } from '#core/base/units/factors';
import { hostnameKey, type KubernetesNode, type Requirement } from '#core/engines/scheduler/model';

export interface DrawnPod {
  readonly namespace: string;
  readonly labels: Readonly<Record<string, string>>;
  readonly requests: { readonly cpu: string; readonly memory: string };
  /** The Pod's `spec`, without its container. */
  readonly spec: object;
  readonly volume?: readonly Requirement[] | undefined;
}

export interface Question {
  readonly name: string;
  readonly pod: DrawnPod;
  /** The question is about the first Node. */
  readonly nodes: readonly { readonly node: KubernetesNode; readonly pods: readonly DrawnPod[] }[];
}

export const namespaces = ['ours', 'theirs'] as const;

const required = 'requiredDuringSchedulingIgnoredDuringExecution';

/** Each question has its own Nodes and keys of labels, so that the Pod of one changes the answer to no other. */
export function drawQuestion(random: RandomStream, name: string): Question {
  const oneOf = <const T>(...items: readonly T[]) => items[random.below(items.length)] as T;
  const maybe = <T>(chance: number, value: T) => (random.unit() < chance ? value : undefined);
  const some = <T>(least: number, most: number, draw: (index: number) => T) =>
    Array.from({ length: least + random.below(most - least + 1) }, (_, index) => draw(index));
  // Most questions are about one filter, because a refusal by one would hide a fault in another.
  // A spread has the most options, so it gets the most questions.
  const topic =
    maybe(0.4, 'spread' as const) ??
    oneOf('selector', 'taint', 'requests', 'volume', 'affinity', 'anti-affinity');
  const about = <T>(own: typeof topic, value: T) => maybe(own === topic ? 1 : 0.04, value);
  const [zone, app] = [`zone-${name}`, `app-${name}`];
  const value = () => oneOf('a', 'a', 'b', 'c');
  const expression = (key: string): Requirement => {
    const operator = oneOf('In', 'In', 'NotIn', 'NotIn', 'Exists', 'DoesNotExist');
    return { key, operator, values: operator.endsWith('In') ? some(1, 2, value) : [] };
  };
  const nodeTerm = () =>
    oneOf<object>(
      { matchExpressions: some(1, 2, () => expression(oneOf(zone, 'pool'))) },
      { matchExpressions: [{ key: 'disks', operator: oneOf('Gt', 'Lt'), values: ['2'] }] },
      {
        matchFields: [
          { key: 'metadata.name', operator: oneOf('In', 'NotIn'), values: [`${name}-${oneOf(0, 1)}`] },
        ],
      },
    );
  const selecting = () => {
    const selector = oneOf<object>({ matchLabels: { [app]: 'a' } }, { matchExpressions: [expression(app)] });
    return maybe(0.95, { labelSelector: maybe(0.9, selector) ?? {}, matchLabelKeys: maybe(0.15, ['tier']) });
  };
  const podTerms = () => ({
    [required]: some(1, oneOf(1, 2), () => ({
      topologyKey: oneOf(zone, hostnameKey),
      ...selecting(),
      ...maybe(0.3, oneOf<object>({ namespaces }, { namespaces: ['theirs'] }, { namespaceSelector: {} })),
    })),
  });
  const spread = (topologyKey: string) => {
    const isStrict = random.unit() < 0.9;
    return {
      topologyKey,
      ...selecting(),
      maxSkew: oneOf(1, 1, 1, 2),
      whenUnsatisfiable: isStrict ? 'DoNotSchedule' : 'ScheduleAnyway',
      minDomains: maybe(isStrict ? 0.3 : 0, oneOf(2, 3, 4)),
      nodeAffinityPolicy: oneOf(undefined, 'Honor', 'Ignore'),
      nodeTaintsPolicy: oneOf(undefined, 'Honor', 'Ignore'),
    };
  };
  const taint = () => ({
    key: 'dedicated',
    value: value(),
    effect: oneOf('NoSchedule', 'NoSchedule', 'NoExecute', 'PreferNoSchedule'),
  });
  const toleration = () =>
    oneOf<object>(
      taint(),
      { key: 'dedicated', value: value() },
      { key: oneOf('dedicated', 'other', undefined, undefined), operator: 'Exists' },
    );
  const podWith = (spec: object): DrawnPod => ({
    namespace: maybe(0.85, 'ours') ?? 'theirs',
    labels: { [app]: oneOf('a', value()), tier: value() },
    requests: about('requests', {
      cpu: oneOf('0', '500m', '1', '2'),
      memory: oneOf('0', '1G', '2Gi', '4Gi'),
    }) ?? { cpu: '0', memory: '0' },
    spec,
  });
  const drawNode = (index: number): KubernetesNode => {
    const labels = {
      question: name,
      [hostnameKey]: `${name}-${index}`,
      ...maybe(0.92, { [zone]: value() }),
      ...maybe(0.9, {
        pool: index === 0 && topic === 'spread' ? 'a' : value(),
        disks: oneOf('1', '2', '10', '2.5', ''),
      }),
    };
    const barrier = oneOf<Partial<KubernetesNode>>(
      { taints: [taint()] },
      { taints: [taint()] },
      { closed: 'cordoned' },
    );
    return {
      name: `${name}-${index}`,
      labels: new Map(Object.entries(labels)),
      cpuCores: oneOf(1.5, 2, 4),
      memoryBytes: oneOf(4, 6, 8) * gib,
      ...(index === 0 ? about('taint', barrier) : maybe(0.4, barrier)),
    };
  };
  const runningPod = () =>
    podWith({ affinity: { podAntiAffinity: about('anti-affinity', maybe(0.3, podTerms())) } });
  const pod = podWith({
    nodeSelector: {
      question: name,
      ...maybe(topic === 'selector' || topic === 'spread' ? 0.3 : 0, { pool: 'a' }),
    },
    tolerations: some(0, 2, toleration),
    affinity: {
      nodeAffinity: about('selector', { [required]: { nodeSelectorTerms: some(1, 2, nodeTerm) } }),
      podAffinity: about('affinity', podTerms()),
      podAntiAffinity: about('anti-affinity', maybe(0.7, podTerms())),
    },
    topologySpreadConstraints: about(
      'spread',
      oneOf<string[]>([zone], [hostnameKey], [zone, hostnameKey]).map(spread),
    ),
  });
  const volume = oneOf<Requirement>(
    { key: zone, operator: 'In', values: [value()] },
    { key: hostnameKey, operator: 'In', values: [`${name}-${oneOf(0, 1)}`] },
  );
  return {
    name,
    pod: { ...pod, volume: about('volume', [volume]) },
    nodes: some(2, 4, (index) => ({
      node: drawNode(index),
      pods: some(index === 0 && topic === 'spread' ? 2 : 0, 2, runningPod),
    })),
  };
}
