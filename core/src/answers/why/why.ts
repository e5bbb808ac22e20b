/** Answers `why`, a question about PD's decisions on one cluster, with the placement engine. */

import { type Language, type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { rendered, type Unrendered } from '../../base/messages/rendered';
import type { Result } from '../../base/result';
import type { Region } from '../../engines/placement/model/region';
import { RegionIndex } from '../../engines/placement/schedulers/region-index';
import type { Cluster } from '../../input/cluster/cluster';
import type { Plan } from '../../input/formats/plan/plan';
import { type Description, describeCluster } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failed-domain';
import { resolveFailure } from '../../model/description/failures/failure-domain';
import type { WhyResult } from '../../model/results/why-result';
import { withSetup } from '../diagnosis/advice/next-steps';
import { namedObstacle, obstacleOf } from '../diagnosis/advice/obstacle';
import { type Reached, stepsFrom } from '../diagnosis/advice/reached';
import { type Census, censusOf } from '../diagnosis/census';
import { Explainer } from '../diagnosis/explainer';
import { whyRegion } from '../diagnosis/region';
import { whyStore } from '../diagnosis/store';
import { findRegion, findStore } from '../diagnosis/subject';
import { canStayDown } from '../judge/losses';
import { withOutageFirst } from '../judge/outage-first';
import { dumpSteps, leaderlessOn } from './dump-steps';
import { whyOutcome } from './outcome';
import { answerOverall } from './overall';
import { Supposed } from './supposed';
import { withPd } from './verdict';

export interface WhyRequest {
  readonly language: Language;
  /** The store to ask about, as `ADDR:PORT` or PD's id. */
  readonly store?: string;
  /** The Region to ask about, as an id from the dump or as a list of its stores. */
  readonly region?: string;
  /** The failure domains that are supposed to have been down for longer than `max-store-down-time`. */
  readonly fail?: string;
}

const messages = {
  store: tr('How does PD use store {store}, and why?'),
  region: tr('What does PD do with Region {region}, and why?'),
  choice: tr('Does PD choose store {store} for Region {region}, and why?'),
  overall: tr('Which operators does PD make, and why?'),
  further: tr('After the further failure: {answer}'),
  made: tr('No dump lists all Regions: they are assumed to be where PD’s rules and balancing put them.'),
  manyRegions: tr(
    'Schedulers are explained by the stores’ scores: the dump has too many Regions ({count}) to look at each.',
  ),
  noStores: tr('The cluster has no store that holds Regions.'),
};

/** The maximum number of Regions to index. With more, the schedulers' search would take minutes. */
const indexedMost = 100_000;

export function whyCluster(cluster: Cluster, plan: Plan | undefined, request: WhyRequest): Result<WhyResult> {
  const whole = describeCluster(cluster, plan);
  if (whole.stores.length === 0) return { ok: false, problem: message(messages.noStores) };
  const failure = request.fail === undefined ? undefined : resolveFailure(whole, request.fail);
  if (failure !== undefined && !failure.ok) return failure;
  const answer = new Question(whole, failure?.result ?? [], request).answer();
  return answer.ok ? { ok: true, result: rendered(answer.result, request.language) } : answer;
}

/** The findings of an answer from which the next steps are built. */
type Findings = { readonly leaderless?: Region | undefined } & Pick<
  Reached,
  'noQuorum' | 'lost' | 'missing' | 'obstacles' | 'about'
>;

class Question {
  private readonly supposed: Supposed;
  private readonly explainer: Explainer;
  private readonly assumptions: Message[];

  constructor(
    private readonly whole: Description,
    domains: readonly FailedDomain[],
    private readonly request: WhyRequest,
  ) {
    this.supposed = new Supposed(whole, domains);
    this.explainer = new Explainer(this.supposed.cluster);
    this.assumptions = [...whole.assumptions];
  }

  answer(): Result<Unrendered<WhyResult>> {
    const { store, region } = this.request;
    if (region !== undefined) return this.ofRegion(region, store);
    return store === undefined ? this.overall() : this.ofStore(store);
  }

  private ofStore(name: string): Result<Unrendered<WhyResult>> {
    const { cluster, circumstances } = this.supposed;
    const found = findStore(cluster, name);
    if (!found.ok) return found;
    const index = this.index();
    const { why, obstacles, ...verdict } = whyStore(this.explainer, found.result, circumstances, index);
    const question = message(messages.store, { store: why.address });
    // Whether a store can leave depends on its Regions, not on the store.
    const leaving =
      found.result.state === 'Offline' && found.result.node.role === 'tikv'
        ? this.findings(answerOverall(this.supposed, this.explainer, index).census)
        : undefined;
    return this.result(
      question,
      withPd(this.supposed, verdict),
      { store: why },
      {
        noQuorum: 0,
        lost: 0,
        missing: leaving?.missing ?? 0,
        obstacles: [
          ...(leaving?.obstacles ?? []),
          ...obstacles.flatMap((one) => namedObstacle(cluster, one)),
        ],
        about: new Set([why.id]),
        leaderless: index === undefined ? undefined : leaderlessOn(this.whole, why.id),
      },
    );
  }

  private ofRegion(text: string, storeName: string | undefined): Result<Unrendered<WhyResult>> {
    const { cluster, circumstances } = this.supposed;
    const found = findRegion(cluster, text);
    if (!found.ok) return found;
    const store = storeName === undefined ? undefined : findStore(cluster, storeName);
    if (store !== undefined && !store.ok) return store;
    const region = this.supposed.after(found.result);
    const storeId = store?.result.store.id;
    const { why, want, ...verdict } = whyRegion(this.explainer, region, circumstances, storeId);
    const args = { region: this.explainer.region(region), store: store?.result.node.id ?? '' };
    const question = message(store === undefined ? messages.region : messages.choice, args);
    const about = new Set(region.peers.map((peer) => peer.storeId));
    const findings = { ...this.findings(censusOf([{ region, want }])), about };
    return this.result(question, withPd(this.supposed, verdict), { region: why }, findings);
  }

  private overall(): Result<Unrendered<WhyResult>> {
    const { why, census, ...verdict } = answerOverall(this.supposed, this.explainer, this.index());
    const findings = this.findings(census);
    const { domains, cluster } = this.supposed;
    // After a failure, only the obstacles that block the lost copies matter.
    const others = domains.length > 0 ? [] : why.obstacles.flatMap((one) => namedObstacle(cluster, one));
    return this.result(
      message(messages.overall),
      verdict,
      { overall: why },
      {
        ...findings,
        obstacles: [...findings.obstacles, ...others],
      },
    );
  }

  private findings({ counts, stuck, lost }: Census): Findings {
    const count = Math.max(1, counts.count);
    const leaderless = stuck.reduce(
      (sum, { want, regions }) => sum + (want.reason === 'no-leader' ? regions : 0),
      0,
    );
    return {
      leaderless: stuck.find(({ want }) => want.reason === 'no-leader')?.example,
      noQuorum: leaderless / count,
      lost: lost / count,
      missing: (counts.stuck - leaderless) / count,
      obstacles: stuck.flatMap(({ want }) => obstacleOf(this.whole, want)),
    };
  }

  /** Returns the dump's Regions indexed by store, or undefined if there is no dump or it has too many Regions. */
  private index(): RegionIndex | undefined {
    const { regions } = this.whole;
    if (regions === undefined) return undefined;
    if (regions.count > indexedMost) {
      this.assumptions.push(message(messages.manyRegions, { count: regions.count }));
      return undefined;
    }
    return new RegionIndex([...regions.all()].map((region) => this.supposed.after(region)));
  }

  private result(
    question: Message,
    verdict: Unrendered<WhyResult>['verdict'],
    part: Pick<Unrendered<WhyResult>, 'overall' | 'store' | 'region'>,
    findings: Findings,
  ): Result<Unrendered<WhyResult>> {
    const { domains, service, hasMade } = this.supposed;
    const reached = { cluster: this.whole, domains, service, ...findings };
    const assumptions = [...this.assumptions, ...(hasMade ? [message(messages.made)] : [])];
    const result: Unrendered<WhyResult> = {
      schema: 'regionwise/why/1',
      outcome: whyOutcome(this.supposed, { verdict, ...part }, findings.noQuorum),
      cluster: this.whole.name,
      path: this.whole.path,
      question,
      failed: domains.map(({ path }) => path),
      verdict,
      next: verdict.ok
        ? []
        : withSetup([
            ...(domains.length === 0 ? dumpSteps(this.whole, findings.leaderless) : []),
            ...stepsFrom({ ...reached, canStayDown: canStayDown(this.whole, domains) }),
          ]),
      ...part,
      assumptions,
    };
    return { ok: true, result: this.withOutage(result) };
  }

  /** Puts an ongoing outage first. Its recovery replaces all other steps, unless a failure is supposed. */
  private withOutage(plain: Unrendered<WhyResult>): Unrendered<WhyResult> {
    const result = withOutageFirst(plain, this.whole);
    const { now, overall, verdict, next } = result;
    if (now === undefined) return result;
    const isSupposed = this.supposed.domains.length > 0;
    const isCovered = !isSupposed && (now.isPdLost || overall !== undefined);
    const own = isSupposed ? message(messages.further, { answer: verdict.sentence }) : verdict.sentence;
    const sentences = isCovered ? [now.sentence] : [now.sentence, own];
    return {
      ...result,
      verdict: { ok: false, sentence: paragraph(sentences) },
      next: isSupposed ? next : now.next,
    };
  }
}
