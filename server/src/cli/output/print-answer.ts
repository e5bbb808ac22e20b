import { toJson, type Warned } from '#core/model';
import type { Summary, SummaryOptions } from '#core/present';
import type { Call } from '../command';
import { summaryHead, summaryText } from './summary-text';
import { printWarnings } from './warnings';

/** The flags that select the cluster. Suggested commands repeat them. */
const inputFlags = ['state', 'cluster', 'cluster-name', 'cluster-version'];

type Summarize<Result> = (result: Result, options: SummaryOptions) => Summary;

/** Prints an answer as JSON or as its summary, after its warnings. */
export function printAnswer<Result extends Warned>(
  call: Call,
  result: Result,
  summarize: Summarize<Result>,
  all = call.flags.has('all'),
): void {
  new AnswerPrinter(call, summarize, all).finish(result);
}

/** Prints an answer in two parts: the head of the summary as soon as it is known, and the rest when the work ends. */
export class AnswerPrinter<Result extends Warned> {
  private head = '';

  constructor(
    private readonly call: Call,
    private readonly summarize: Summarize<Result>,
    private readonly all = call.flags.has('all'),
  ) {}

  /** Prints the head of the summary. Does nothing for JSON, or after the first call, because the head does not change. */
  preview(result: Result): void {
    const { call, all } = this;
    if (call.flags.text('format') === 'json' || this.head !== '') return;
    printWarnings(result, call);
    this.head = summaryHead(this.summaryOf(result), { ...call, all });
    call.terminal.out(this.head);
  }

  finish(result: Result): void {
    const { call, all, head } = this;
    if (head === '') printWarnings(result, call);
    const text =
      call.flags.text('format') === 'json'
        ? toJson(result)
        : summaryText(this.summaryOf(result), { ...call, all });
    call.terminal.out(
      text.startsWith(head)
        ? text.slice(head.length)
        : `
${text}`,
    );
  }

  private summaryOf(result: Result): Summary {
    const { flags, paths, language } = this.call;
    const named = inputFlags.flatMap((name) => flags.all(name).flatMap((value) => [`--${name}`, value]));
    return this.summarize(result, { language, input: [...paths, ...named] });
  }
}
