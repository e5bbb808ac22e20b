/** Runs the jobs of the editor, and decides which of them use the amounts that are expected today. */

import { remembered } from '#core/base';
import { type Analysis, analyse } from '#core/check';
import { agedTo, type InputFile } from '#core/workspace';
import type { Host } from '../host';
import { type JobName, type JobParamsOf, jobs } from './jobs';
import type { FromWorker, JobMessage, ToWorker } from './messages';
import { runInSlices } from './slices';

type Rules = 'all' | 'quick';

/** The rules whose findings a job reads. All other jobs skip the rules. */
const rulesByJob: Partial<Record<JobName, Rules>> = {
  report: 'all',
  buttonChanges: 'all',
  findingLoss: 'quick',
  findingCost: 'quick',
};

/** The jobs that judge the figures of `asOf`, as the findings do. All others use the amounts that are expected today. */
const jobsOnFigures: readonly JobName[] = [
  'slowRules',
  'findingLoss',
  'findingCost',
  'storeHints',
  'survival',
  'lossVerdict',
  'takeDowns',
];

/** Jobs cache their answers by the analysis, so each analysis is aged only once. */
const agedOf = remembered((analysis: Analysis) => agedTo(analysis, analysis.today));

/** A topology needs one analysis for each choice of rules, and its open plan file needs another. */
const keptAnalyses = 4;

/** A cached analysis with its inputs: the texts of the files by path, and a key for everything else. */
interface CachedAnalysis {
  readonly key: string;
  readonly texts: ReadonlyMap<string, string>;
  readonly analysis: Analysis;
}

/**
 * The program that runs in the worker, the server's thread for slow jobs. It interleaves all jobs in time slices, so
 * that a short job does not wait for a long one, and a cancelled job stops promptly.
 */
export class WorkerProgram {
  /** The ids of the jobs that are neither answered nor cancelled. */
  private readonly activeIds = new Set<number>();
  /** The texts of the last job's files, by path. The next job's message may omit unchanged texts. */
  private texts: ReadonlyMap<string, string> = new Map();
  /** The last analyses, the newest first. Each is reused while no file changes. */
  private analyses: readonly CachedAnalysis[] = [];

  constructor(
    private readonly host: Pick<Host, 'defer' | 'nowMs'>,
    private readonly post: (message: FromWorker) => void,
  ) {
    post({ isReady: true });
  }

  handleMessage(message: ToWorker): void {
    if ('isGivenUp' in message) this.activeIds.delete(message.id);
    else void this.runJob(message);
  }

  private async runJob(jobMessage: JobMessage): Promise<void> {
    const { id, job, params } = jobMessage;
    this.activeIds.add(id);
    try {
      const analysis = this.analysisFor(jobMessage);
      const steps = startJob(job, jobsOnFigures.includes(job) ? analysis : agedOf(analysis), params);
      const isCancelled = () => !this.activeIds.has(id);
      const answer = await runInSlices(
        this.host,
        steps,
        isCancelled,
        (share, headline) => this.post({ id, share, headline }),
        (partial) => this.post({ id, partial }),
      );
      if (!isCancelled()) this.post({ id, answer });
    } catch (error) {
      this.post({
        id,
        fault: error instanceof Error ? (error.stack ?? error.message) : String(error),
      });
    } finally {
      this.activeIds.delete(id);
    }
  }

  /** Returns the analysis of a job's files. */
  private analysisFor({ files, job, today }: JobMessage): Analysis {
    const inputFiles = files.map(
      (file): InputFile => ({ ...file, text: file.text ?? this.texts.get(file.path) ?? '' }),
    );
    this.texts = new Map(inputFiles.map(({ path, text }) => [path, text]));
    const rules = rulesByJob[job];
    const key = JSON.stringify([rules, today, files.map(({ text: _, ...file }) => file)]);
    const current = this.analyses.filter(({ texts }) =>
      inputFiles.every(({ path, text }) => text === texts.get(path)),
    );
    const cachedEntry = current.find((entry) => entry.key === key);
    if (cachedEntry !== undefined) return cachedEntry.analysis;
    const previous = this.analyses[0]?.analysis;
    const analysis = analyse(inputFiles, {
      language: 'en',
      today,
      ...(previous === undefined ? {} : { previous }),
      ...(rules ? { withoutSamples: rules === 'quick' } : { withoutRules: true as const }),
    });
    // A new analysis moves the blocks that it shares with those of other texts, so an undo must not bring them back.
    this.analyses = [{ key, texts: this.texts, analysis }, ...current].slice(0, keptAnalyses);
    return analysis;
  }
}

/** Starts the job with this name, and returns its generator. */
function startJob<W extends JobName>(
  job: W,
  analysis: Analysis,
  params: JobParamsOf<W>,
): Generator<unknown, unknown> {
  const jobFunction = jobs[job] as (
    analysis: Analysis,
    params: JobParamsOf<W>,
  ) => Generator<unknown, unknown>;
  return jobFunction(analysis, params);
}
