/** Replaces findings that have one cause by one note on that cause. */

import type { Described } from '../base/findings/described';
import type { Finding } from '../base/findings/finding';
import { type Message, message, tr } from '../base/messages/message';
import type { Cluster } from '../input/cluster/cluster';
import type { Plan } from '../input/formats/plan/plan';
import { isTrialCluster } from '../input/formats/plan/trial-cluster';
import { listed } from './messages';

const trialCluster: Described = {
  code: 'replicas/trial-cluster',
  severity: 'hint',
  title: tr('A trial cluster'),
};
const notStated: Described = {
  code: 'versions/not-stated',
  severity: 'hint',
  title: tr('No file states the version'),
};

export const summaryCodes = [trialCluster, notStated];

const messages = {
  trial: tr(
    'This looks like a trial cluster, so it gets no advice on replicas or redundancy. If it is for production, write `environment: production` in its plan file.',
  ),
  version: tr(
    'Which version of TiDB is this? In {version}, these settings are deprecated or removed: {keys}. State it with `# regionwise: version=…`.',
  ),
};

/** The rules whose advice is for a cluster in production. Their errors count for a trial too. */
const productionCodes = [
  'replicas/more-than-stores',
  'replicas/more-than-domains',
  'replicas/too-few-domains',
  'replicas/single',
  'replicas/even',
  'pd/even-members',
  'pd/machine-majority',
  'pd/shared-disk',
  'labels/machine-split',
  'labels/shared-machine',
  'labels/missing-location-labels',
  'k8s/no-spread',
  'k8s/one-node',
  'k8s/uneven-zones',
  'k8s/zone-not-spread',
  'k8s/failover-cannot-schedule',
  'k8s/no-memory-limit',
  'tiflash/beside-tikv',
];

/** The rules about settings that were right in an earlier release. */
const outdatedCodes = ['config/removed', 'config/deprecated', 'tiup/binlog-removed', 'k8s/binlog-removed'];

/** Returns the findings with one note for a trial cluster, and one question for a missing version. */
export function withSummaries(
  findings: readonly Finding[],
  cluster: Cluster,
  plan: Plan | undefined,
): Finding[] {
  // The order of the codes puts the note on the number of stores, if that is among the advice.
  const advice = productionCodes.flatMap((code) =>
    findings.filter((finding) => finding.code === code && finding.severity !== 'error'),
  );
  const forProduction = advice.length > 0 && isTrialCluster(cluster, plan) ? advice : [];
  const { origin, value: version } = cluster.version;
  const outdated =
    origin === 'default'
      ? findings.filter(({ code, severity }) => outdatedCodes.includes(code) && severity === 'information')
      : [];
  // A deprecated setting still works in every release, so it alone is not worth a question.
  const isAnyRemoved = outdated.some(({ code }) => code !== 'config/deprecated');
  const keys = listed([
    ...new Set(
      outdated.map(({ message: { args }, at }) => `${args?.key ?? at.block.text.slice(at.from, at.to)}`),
    ),
  ]);
  return [
    ...findings.filter((finding) => !forProduction.includes(finding) && !outdated.includes(finding)),
    ...noteOn(forProduction, trialCluster, message(messages.trial)).map((note) => ({ ...note, related: [] })),
    ...noteOn(isAnyRemoved ? outdated : [], notStated, message(messages.version, { version, keys })).map(
      (note) => ({
        ...note,
        fixes: outdated.length === 1 ? outdated.flatMap(({ fixes }) => fixes) : [],
      }),
    ),
  ];
}

/** Returns the note at the place of the first replaced finding, or none if nothing is replaced. */
function noteOn(replaced: readonly Finding[], { code, severity }: Described, text: Message): Finding[] {
  const related = replaced.map((finding) => ({ at: finding.at, message: finding.message }));
  return replaced.slice(0, 1).map(({ at }) => ({ code, severity, at, message: text, related, fixes: [] }));
}
