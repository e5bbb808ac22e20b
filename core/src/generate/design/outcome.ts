/** The verdict on the recommended design, and what a design risks. */

import { usualHorizon } from '../../answers/size/count-nodes';
import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import { isCompanion } from '../../base/facts/hardware';
import type { Finding } from '../../base/findings/finding';
import { localized, type Message, message, render, type Template } from '../../base/messages/message';
import { joinList } from '../../base/messages/punctuation';
import { printLikelihood, recommendedShare } from '../../model/results/design-result';
import type { AnswerOutcome } from '../../model/results/outcome';
import { resourceNames } from '../../model/results/resource';
import { trouble, verdictOf } from '../../model/results/verdict';
import { componentNames, roleOf } from '../../model/sizing/components';
import { costMessage, type Found } from './attempt';
import { holdsOf, shortagesOf } from './futures';
import { largerRegions } from './pd-limit';
import { flawsOf, unwantedFlaws } from './recommend/grades';
import type { Wish } from './wish';

const messages = {
  nodes: { en: '{count} {name}', 'zh-cn': '{count} 个 {name}' },
  survives: {
    en: '{nodes} survive the loss of any one {level}',
    'zh-cn': '{nodes} 可承受任意 1 个 {level} 故障',
  },
  carries: { en: '{nodes} carry the workload', 'zh-cn': '{nodes} 可承载该负载' },
  add: { en: 'Add {nodes} to meet the plan', 'zh-cn': '增加 {nodes} 即可满足规划' },
  enough: { en: 'Today’s nodes meet the plan', 'zh-cn': '现有节点已满足规划' },
  priced: { en: '{headline}, for {cost}', 'zh-cn': '{headline}，{cost}' },
  summary: { en: '{headline}. The cluster costs {cost}.', 'zh-cn': '{headline}。集群成本：{cost}。' },
  tight: {
    en: 'The best design is only {share} likely to last {horizon} months',
    'zh-cn': '最佳方案够用 {horizon} 个月的概率只有 {share}',
  },
  unfit: {
    en: 'The best design has machines that are not for production',
    'zh-cn': '最佳方案的机型不适合生产环境',
  },
  forTests: {
    en: 'For tests, not for production: {headline}',
    'zh-cn': '仅用于测试，不适合生产环境：{headline}',
  },
  testMachines: { en: 'A cluster for tests, not for production', 'zh-cn': '测试集群，不适合生产环境' },
  short: {
    en: 'It is only {share} likely to last {horizon} months. The main risk is {name} {resource}.',
    'zh-cn': '够用 {horizon} 个月的概率只有 {share}，主要风险是 {name} {resource}不足。',
  },
  noQps: {
    en: 'The QPS is unknown, so only the data decides the counts. Give it with --qps or workload.qps.',
    'zh-cn': 'QPS 未知，节点数仅由数据量决定。请用 --qps 或 workload.qps 给出。',
  },
  known: {
    en: 'The topology had warnings before, and still has them. `regionwise check` lists them.',
    'zh-cn': '拓扑文件原有的警告仍然存在，可用 `regionwise check` 查看。',
  },
} satisfies Record<string, Template>;

/** A limit that the design passes and that more nodes do not lift, such as PD's for Regions. */
export function isAboutLoad({ code }: Finding): boolean {
  return code === 'resources/region-heartbeats';
}

/** Why a design is not sound. Empty where it is. */
export function risksOf(wish: Wish, found: Found): Message[] {
  const { horizon = usualHorizon } = wish.options;
  const holds = holdsOf(found.cluster, horizon);
  const shortages = holds < recommendedShare ? shortagesOf(found.cluster, horizon).slice(0, 1) : [];
  return [
    ...unwantedFlaws(wish, found).map(({ reason }) => reason),
    ...shortages.map(({ component, resource }) =>
      message(messages.short, {
        share: printLikelihood(holds),
        horizon,
        name: componentNames[component],
        resource: message(resourceNames[resource]),
      }),
    ),
  ];
}

/** What else keeps the answer from being `ok`. */
export function doubtsOf({ size: { outcome }, cluster, findings }: Found): Message[] {
  return [
    ...(outcome.status === 'ok'
      ? []
      : [localized((language) => outcome.headline + (language === 'en' ? '.' : '。'))]),
    ...findings.filter(isAboutLoad).flatMap((finding) => [finding.message, ...largerRegions(cluster.demand)]),
    ...(cluster.demand.subject.workload.knowsQueries ? [] : [message(messages.noQps)]),
    ...(findings.some(({ severity }) => severity === 'warning') ? [message(messages.known)] : []),
  ];
}

/** The design and its cost in a sentence. */
export function sentenceOf(wish: Wish, { design }: Found): Message {
  const cost = costMessage(design.costPerMonth, design.costUnit);
  return message(messages.summary, { headline: headlineOf(design, wish), cost });
}

/** The conditions of `size` on the design, and the design's own. The headline names the design, unless that is not sound. */
export function designOutcome(wish: Wish, found: Found): AnswerOutcome {
  const { size, cluster, findings, design } = found;
  const { language, from, horizon = usualHorizon, onlyCheapest } = wish.options;
  const headline = headlineOf(design, wish);
  const priced = message(messages.priced, {
    headline,
    cost: costMessage(design.costPerMonth, design.costUnit),
  });
  const headlines = design.costUnit === 'USD' && !from ? [priced, headline] : [headline];
  const { knowsQueries } = cluster.demand.subject.workload;
  const warning = (isTrue: boolean, ...own: Message[]) =>
    isTrue ? trouble('warning', ...(own.length > 0 ? own : headlines)) : undefined;
  const holds = holdsOf(cluster, horizon);
  const tight = message(messages.tight, { share: printLikelihood(holds), horizon });
  const unfit =
    unwantedFlaws(wish, found).length > 0
      ? [message(messages.unfit)]
      : [
          ...headlines.map((headline) => message(messages.forTests, { headline })),
          message(messages.testMachines),
        ];
  const soundness = [
    { what: 'production', trouble: warning(flawsOf(wish, found).length > 0, ...unfit) },
    { what: 'lasts', trouble: warning(holds < recommendedShare, tight) },
  ];
  const checks = [
    ...(onlyCheapest ? [] : soundness),
    ...size.outcome.conditions.map(({ what, status, rests }) => ({
      what,
      trouble: status === 'ok' ? undefined : trouble(status, ...headlines),
      rests: [{ sources: rests }],
    })),
    { what: 'pd-regions', trouble: warning(findings.some(isAboutLoad)) },
    {
      what: 'workload',
      trouble: warning(!knowsQueries),
      rests: knowsQueries ? [] : [{ sources: ['workload.qps'] }],
    },
    { what: 'files', trouble: warning(findings.some(({ severity }) => severity === 'warning')) },
  ];
  return verdictOf(checks, headlines, language);
}

function headlineOf({ nodes: all, survives: level }: Found['design'], { options }: Wish): Message {
  const isGrown = options.from !== undefined;
  // The table has the companions. Monitoring survives no failure.
  const added = all.filter((one) => one.added > 0 && (isGrown || !isCompanion(one.component)));
  const nodes = localized((language) =>
    joinList(
      [...groupBy(added, ({ component }) => (isGrown ? component : roleOf(component)))].map(
        ([component, own]) =>
          render(
            message(messages.nodes, {
              count: sum(own.map((one) => one.added)),
              name: componentNames[component],
            }),
            language,
          ),
      ),
      language,
    ),
  );
  if (isGrown) return message(added.length === 0 ? messages.enough : messages.add, { nodes });
  return message(level === 'none' ? messages.carries : messages.survives, { nodes, level });
}
