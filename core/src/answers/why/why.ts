/** Answers the `why` command: it explains PD's decisions on one cluster by running the model of PD's placement logic. */

import { once } from '../../base/collections/remembered';
import { type Language, type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import type { Region } from '../../engines/placement/model/region';
import { RegionIndex } from '../../engines/placement/schedulers/region-index';
import { asDeployed } from '../../input/cluster/as-running';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { withAssumedData } from '../../model/capacity/losses/assumed-fill';
import { type Description, describeCluster } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { resolveFailure } from '../../model/description/failures/failure-domain';
import { coversZones } from '../../model/description/failures/lost-nodes';
import { usedPartsOf } from '../../model/disks/account/store-disks';
import type { MarkedSymptom } from '../../model/results/symptom';
import type { WhyResult } from '../../model/results/why-result';
import { withoutRepeatedSetup } from '../diagnosis/advice/next-steps';
import { obstaclesOfBlockedRegion, obstaclesOfWhyObstacle } from '../diagnosis/advice/obstacle';
import { nextStepsFrom, type ReachedState } from '../diagnosis/advice/reached';
import { censusOf, type RegionCensus } from '../diagnosis/census';
import { Explainer } from '../diagnosis/explainer';
import { findRegion, findStore } from '../diagnosis/find-store-or-region';
import { schedulingObstacles } from '../diagnosis/obstacles';
import { type Diagnosis, point, pointsOf, verdictFields } from '../diagnosis/points';
import { whyRegion } from '../diagnosis/region';
import { whyStore } from '../diagnosis/store';
import { nodesThatCanStayDown } from '../judge/losses';
import { withOutageFirst } from '../judge/outage-first';
import { isLackOfTikvSpace, withDiskContents } from './disk-contents';
import { dumpSteps, leaderlessOn } from './dump-steps';
import { Hypothesis } from './hypothesis';
import { nodesNotUp } from './node-states';
import { needsAttention, withNodesNotUp } from './not-up';
import { whyOutcome } from './outcome';
import { answerOverall } from './overall';
import { whyOfSomeStores } from './some-stores';
import { storeShareOf } from './store-share';
import { Evidence } from './symptoms/evidence';
import { markedSymptoms, withSymptoms } from './symptoms/symptoms';
import { withPdMajorityChecked } from './verdict';

export interface WhyRequest {
  readonly language: Language;
  /** The store to ask about, as `ADDR:PORT` or PD's id. */
  readonly store?: string;
  /** The Region to ask about, as an id from the dump or as a list of its stores. */
  readonly region?: string;
  /** The failure domains to treat as down for longer than `max-store-down-time`. */
  readonly fail?: string;
}

const messages = {
  store: tr('How does PD use store {store}, and why?'),
  region: tr('What does PD do with Region {region}, and why?'),
  choice: tr('Does PD choose store {store} for Region {region}, and why?'),
  overall: tr('Which operators does PD make, and why?'),
  further: tr('The following holds after the further failure. {answer}'),
  generatedRegions: tr(
    'No pd-ctl output lists all Regions, so they are assumed to be where PD’s rules and balancing put them.',
  ),
  manyRegions: tr(
    'Schedulers are explained by the stores’ scores, because the pd-ctl output has too many Regions ({count}) to look at each.',
  ),
  noStores: tr('The cluster has no store that holds Regions.'),
};

/** The maximum number of Regions to index. With more, the schedulers' search would take minutes. */
const maxIndexedRegions = 100_000;

export function whyCluster(cluster: Cluster, plan: Plan | undefined, request: WhyRequest): Result<WhyResult> {
  const described = describeCluster(asDeployed(cluster), plan);
  if (described.stores.length === 0) {
    const states = nodesNotUp(described).map(({ result }) => result.text);
    return { ok: false, problem: paragraph([message(messages.noStores), ...states]) };
  }
  if (cluster.shown?.unseen.has('stores')) {
    const partial = whyOfSomeStores(described, request);
    return partial.ok ? { ok: true, result: rendered(partial.result, request.language) } : partial;
  }
  const failure = request.fail === undefined ? undefined : resolveFailure(described, request.fail);
  if (failure !== undefined && !failure.ok) return failure;
  const answer = new Question(described, failure?.result ?? [], request).answer();
  return answer.ok ? { ok: true, result: rendered(answer.result, request.language) } : answer;
}

/** Returns only the symptoms of `whyCluster`, the worst first. Unless a store is down or leaving, this examines no Region. */
export function symptomsOf(
  cluster: Cluster,
  plan: Plan | undefined,
  language: Language,
): readonly MarkedSymptom[] {
  const deployed = asDeployed(cluster);
  if (deployed.running?.state.stores === undefined) return [];
  const evidence = new Question(describeCluster(deployed, plan), [], { language }).evidence();
  return rendered<readonly MarkedSymptom[]>(markedSymptoms(evidence), language);
}

/**
 * The facts from which the next steps are built. `leaderless` is an example of a Region without a leader, and `about`
 * has the ids of the stores that the question concerns.
 */
type AdviceFacts = { readonly leaderless?: Region | undefined } & Pick<
  ReachedState,
  'noQuorumShare' | 'noCopyShare' | 'missingCopyShare' | 'obstacles' | 'about'
>;

/** One question of the `why` command: about a Region, a store or the whole cluster. */
class Question {
  /** The cluster after the failure in `request.fail`, if the request has one. */
  private readonly hypothesis: Hypothesis;
  private readonly explainer: Explainer;
  private readonly assumptions: Message[];

  constructor(
    private readonly described: Description,
    domains: readonly FailedDomain[],
    private readonly request: WhyRequest,
  ) {
    this.hypothesis = new Hypothesis(withAssumedData(described), domains);
    this.explainer = new Explainer(this.hypothesis.described);
    this.assumptions = [...described.assumptions];
  }

  answer(): Result<Unrendered<WhyResult>> {
    const { store, region, fail } = this.request;
    // The output of one store that is Up says nothing about the cluster, so the answer is about that store.
    const [single, second] = this.described.source.cluster.running?.state.singleStores ?? [];
    if (single?.state === 'Up' && (second ?? store ?? region ?? fail) === undefined)
      return this.ofStore(String(single.id));
    if (region !== undefined) return this.ofRegion(region, store);
    return store === undefined ? this.overall() : this.ofStore(store);
  }

  private ofStore(name: string): Result<Unrendered<WhyResult>> {
    const { described, circumstances } = this.hypothesis;
    const storeLookup = findStore(described, name);
    if (!storeLookup.ok) {
      // PD does nothing with a store that has left or never joined, and the answer for the cluster says so.
      const notUp = nodesNotUp(this.described).flatMap(({ result }) => result.nodes);
      return notUp.some(({ address, id = address }) => address === name || String(id) === name)
        ? this.overall()
        : storeLookup;
    }
    const index = this.index();
    const { why, obstacles, ...verdict } = whyStore(this.explainer, storeLookup.result, circumstances, index);
    const question = message(messages.store, { store: why.address });
    const isToday = this.hypothesis.domains.length === 0;
    const share = isToday ? storeShareOf(this.hypothesis, this.evidence(), why) : undefined;
    const diskParts = isToday ? usedPartsOf(this.described, storeLookup.result.node.id) : [];
    // Whether a leaving store can be emptied depends on where its Regions can go, so examine the Regions too.
    const leavingFacts =
      storeLookup.result.state === 'Offline' && storeLookup.result.node.role === 'tikv'
        ? this.adviceFactsOf(this.overallAnswer().census)
        : undefined;
    return this.result(
      question,
      withPdMajorityChecked(this.hypothesis, verdict),
      { store: { ...why, ...(share && { share }), ...(diskParts.length > 0 && { diskParts }) } },
      {
        noQuorumShare: 0,
        noCopyShare: 0,
        missingCopyShare: leavingFacts?.missingCopyShare ?? 0,
        obstacles: [
          ...(leavingFacts?.obstacles ?? []),
          ...obstacles.flatMap((obstacle) => obstaclesOfWhyObstacle(described, obstacle)),
        ],
        about: new Set([why.id]),
        leaderless: index === undefined ? undefined : leaderlessOn(this.described, why.id),
      },
    );
  }

  private ofRegion(text: string, storeName: string | undefined): Result<Unrendered<WhyResult>> {
    const { described, circumstances } = this.hypothesis;
    const regionLookup = findRegion(described, text);
    if (!regionLookup.ok) return regionLookup;
    const store = storeName === undefined ? undefined : findStore(described, storeName);
    if (store !== undefined && !store.ok) return store;
    const region = this.hypothesis.regionAfterFailure(regionLookup.result);
    const storeId = store?.result.store.id;
    // `why` is the explanation, and `need` is what the Region needs from PD.
    const { why, need, ...verdict } = whyRegion(this.explainer, region, circumstances, storeId);
    const args = { region: this.explainer.region(region), store: store?.result.node.id ?? '' };
    const question = message(store === undefined ? messages.region : messages.choice, args);
    const about = new Set(region.peers.map((peer) => peer.storeId));
    const facts = { ...this.adviceFactsOf(censusOf([{ region, need }])), about };
    return this.result(question, withPdMajorityChecked(this.hypothesis, verdict), { region: why }, facts);
  }

  private overall(): Result<Unrendered<WhyResult>> {
    const { why, census, ...verdict } = this.overallAnswer();
    const facts = this.adviceFactsOf(census);
    const { domains, described } = this.hypothesis;
    // After a failure, only the obstacles that block the lost copies matter.
    const generalObstacles =
      domains.length > 0
        ? []
        : why.obstacles.flatMap((obstacle) => obstaclesOfWhyObstacle(described, obstacle));
    return this.result(
      message(messages.overall),
      verdict,
      { overall: why },
      {
        ...facts,
        obstacles: [...facts.obstacles, ...generalObstacles],
      },
    );
  }

  /**
   * Converts a census, which counts the Regions by state, into fractions and obstacles. `stuck` has the Regions that PD
   * cannot repair, grouped by `need.reason`. `lost` counts the Regions without any voter left.
   */
  private adviceFactsOf({ counts, stuck, lost }: RegionCensus): AdviceFacts {
    const count = Math.max(1, counts.count);
    const unreported = stuck.find(({ want }) => want.reason === 'not-reported');
    const leaderlessCount = stuck.reduce(
      (sum, { want, regions }) => sum + (want.reason === 'no-leader' ? regions : 0),
      0,
    );
    return {
      leaderless: unreported?.example,
      noQuorumShare: leaderlessCount / count,
      noCopyShare: lost / count,
      missingCopyShare: (counts.stuck - leaderlessCount - (unreported?.regions ?? 0)) / count,
      obstacles: stuck.flatMap(({ want }) => obstaclesOfBlockedRegion(this.described, want)),
    };
  }

  /** Returns the dump's Regions indexed by store, or undefined if there is no dump or it has too many Regions. */
  private readonly index = once((): RegionIndex | undefined => {
    const { regions } = this.described;
    if (regions === undefined) return undefined;
    if (regions.count > maxIndexedRegions) {
      this.assumptions.push(message(messages.manyRegions, { count: regions.count }));
      return undefined;
    }
    return new RegionIndex([...regions.all()].map((region) => this.hypothesis.regionAfterFailure(region)));
  });

  private readonly overallAnswer = once(() => answerOverall(this.hypothesis, this.explainer, this.index()));

  readonly evidence = once(() => {
    const { circumstances, service } = this.hypothesis;
    const healthy = { noQuorumShare: 0, noCopyShare: 0, missingCopyShare: 0 };
    return new Evidence(
      this.described,
      once(() => schedulingObstacles(this.explainer, circumstances)),
      () => this.overallAnswer().census.stuck,
      (obstacles) => {
        const hasAbsentStore = this.described.stores.some(({ state }) => state !== 'Up');
        const facts = hasAbsentStore ? this.adviceFactsOf(this.overallAnswer().census) : healthy;
        return nextStepsFrom({
          described: this.described,
          domains: [],
          service,
          ...facts,
          obstacles,
          canStayDown: [],
        });
      },
    );
  });

  private result(
    question: Message,
    verdict: Diagnosis,
    part: Pick<Unrendered<WhyResult>, 'overall' | 'store' | 'region'>,
    facts: AdviceFacts,
  ): Result<Unrendered<WhyResult>> {
    const { domains, service, usesGeneratedRegions } = this.hypothesis;
    const reached = { described: this.described, domains, service, ...facts };
    const assumptions = [
      ...this.assumptions,
      ...(usesGeneratedRegions ? [message(messages.generatedRegions)] : []),
    ];
    const isAboutStores = domains.length === 0 && part.region === undefined;
    const notUp = isAboutStores ? nodesNotUp(this.described, part.store?.address) : [];
    const result: Unrendered<WhyResult> = {
      schema: 'regionwise/why/1',
      outcome: whyOutcome(
        this.hypothesis,
        { isFree: verdict.ok, isChoice: this.request.store !== undefined, ...part },
        facts.noQuorumShare,
        needsAttention(notUp),
      ),
      cluster: this.described.name,
      path: this.described.path,
      question,
      failed: domains.map(({ path }) => path),
      ...verdictFields(verdict),
      // Even if PD repairs everything, a lost zone limits which Pods can start.
      next:
        verdict.ok && !(this.described.isKubernetes && domains.some(coversZones))
          ? []
          : withoutRepeatedSetup([
              ...(domains.length === 0 ? dumpSteps(this.described, facts.leaderless) : []),
              ...nextStepsFrom({ ...reached, canStayDown: nodesThatCanStayDown(this.described, domains) }),
            ]),
      ...part,
      assumptions,
    };
    const comparesStores = isAboutStores && this.described.dumps.includes('store');
    const compared = comparesStores ? withSymptoms(result, this.evidence()) : result;
    const lacksSpace = isAboutStores && facts.obstacles.some(isLackOfTikvSpace);
    const answer = lacksSpace ? withDiskContents(compared, this.described) : compared;
    return { ok: true, result: this.withOutage(withNodesNotUp(answer, notUp)) };
  }

  /**
   * Starts the answer with the current outage (`now`), if the dumps show one. The recovery steps then replace the
   * answer's next steps, unless the question has a hypothetical failure.
   */
  private withOutage(answer: Unrendered<WhyResult>): Unrendered<WhyResult> {
    const result = withOutageFirst(answer, this.described);
    const { now, overall, verdict, next } = result;
    if (now === undefined) return result;
    const hasHypotheticalFailure = this.hypothesis.domains.length > 0;
    // The sentence on the outage is the whole answer if PD is lost, or if the question is about the whole cluster.
    const isAnsweredByOutage = !hasHypotheticalFailure && (now.isPdLost || overall !== undefined);
    const answerSentence = hasHypotheticalFailure
      ? message(messages.further, { answer: verdict.sentence })
      : verdict.sentence;
    const sentences = isAnsweredByOutage ? [now.sentence] : [now.sentence, answerSentence];
    return {
      ...result,
      verdict: { ok: false, sentence: paragraph(sentences) },
      statements: isAnsweredByOutage
        ? []
        : hasHypotheticalFailure
          ? [point('listed', answerSentence)]
          : pointsOf(result),
      next: hasHypotheticalFailure ? next : now.next,
    };
  }
}
