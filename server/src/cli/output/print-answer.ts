/** This module prints the result of a command, as JSON, as Markdown or as a summary for the terminal. */

import { toJson, type Warned, warningsBesideRemarks } from '#core/model';
import { type Summary, type SummaryOptions, summaryMarkdown, withReason } from '#core/present';
import type { Call } from '../command';
import { workloadFlags } from '../workload-flags';
import { summaryHead, summaryText } from './summary-text';
import { printWarnings } from './warnings';

/** The flags that select the cluster. When a summary suggests another command, it repeats these flags. */
const inputFlags = ['state', 'cluster', 'cluster-name', 'cluster-version', 'today'];

type Summarize<Result> = (result: Result, options: SummaryOptions) => Summary;

/**
 * Prints the warnings of an answer, and then the answer as JSON or as a summary. A terminal gets the first screen,
 * unless `showsAll` is true.
 */
export function printAnswer<Result extends Warned>(
  call: Call,
  result: Result,
  summarize: Summarize<Result>,
  showsAll = call.flags.has('all'),
): void {
  new AnswerPrinter(call, summarize, showsAll).finish(result);
}

/**
 * Prints an answer in two parts: the head of the summary (its verdict and main figures) as soon as it is known, and
 * the rest when the command has finished.
 */
export class AnswerPrinter<Result extends Warned> {
  /** The text that `preview` has printed, or an empty string. */
  private printedHead = '';
  private printedWarnings: readonly string[] = [];

  constructor(
    private readonly call: Call,
    private readonly summarize: Summarize<Result>,
    private readonly showsAll = call.flags.has('all'),
  ) {}

  /**
   * Prints the head of the summary. Only the first call prints, because the head does not change. Does nothing for
   * JSON and Markdown.
   */
  preview(result: Result): void {
    const { call } = this;
    if ((call.flags.text('format') ?? 'text') !== 'text' || this.printedHead !== '') return;
    this.printNewWarnings(result);
    this.printedHead = summaryHead(this.summaryOf(result), this.options);
    call.terminal.out(this.printedHead);
  }

  /** Prints the rest of the answer. If the final text does not begin with the printed head, prints the whole text. */
  finish(result: Result): void {
    const { call, printedHead } = this;
    call.terminal.onResult?.(result);
    this.printNewWarnings(result);
    const text = this.textOf(result);
    call.terminal.out(
      text.startsWith(printedHead)
        ? text.slice(printedHead.length)
        : `
${text}`,
    );
  }

  private printNewWarnings(result: Warned): void {
    const isJson = this.call.flags.text('format') === 'json';
    const warnings = isJson ? (result.warnings ?? []) : warningsBesideRemarks(result);
    printWarnings({ warnings: warnings.filter((one) => !this.printedWarnings.includes(one)) }, this.call);
    this.printedWarnings = warnings;
  }

  private textOf(result: Result): string {
    const { flags, language } = this.call;
    const [format, summary] = [flags.text('format'), this.summaryOf(result)];
    if (format === 'json') return toJson(withReason(result, summary, language));
    return format === 'markdown'
      ? `${summaryMarkdown(summary, language, 'all')}\n`
      : summaryText(summary, this.options);
  }

  private get options() {
    // The only path that the user typed stands in the command above the answer.
    return { ...this.call, all: this.showsAll, namesSubject: this.call.paths.length > 1 };
  }

  private summaryOf(result: Result): Summary {
    const { flags, paths, language } = this.call;
    return this.summarize(result, {
      language,
      input: [...paths, ...inputFlagsOf(flags, [...inputFlags, 'set'])],
      workload: inputFlagsOf(
        flags,
        workloadFlags.map(({ name }) => name).filter((name) => name !== 'set'),
      ),
    });
  }
}

/** Returns the flags that select the cluster, with their values, for a command that a summary suggests. */
export function inputFlagsOf(flags: Call['flags'], names = inputFlags): string[] {
  return names.flatMap((name) => flags.all(name).flatMap((value) => [`--${name}`, value]));
}
