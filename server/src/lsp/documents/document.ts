import type { CodeLens, Diagnostic, Position, TextDocumentContentChangeEvent } from 'vscode-languageserver';
import { TextDocument } from 'vscode-languageserver-textdocument';
import { type FileChange, type Finding, LineIndex, message } from '#core/base';
import { type Analysis, analyse, fixAll } from '#core/check';
import { type Cluster, type DocumentKind, isDescribedIn, mayBeOurs, scriptCodes } from '#core/input';
import {
  type AnalysedFile,
  type Governed,
  type InputFile,
  isDumpName,
  isLocalYaml,
  resolvePath,
} from '#core/workspace';
import type { Deployed } from '../../protocol/requests';
import { messages } from '../messages';
import type { Beside } from './companions';

/** What a document says at one version, with what was already made of it. */
export interface Reading {
  readonly analysis: Analysis;
  readonly kind: DocumentKind;
  /** The clusters that the document describes, alone or with others; those of its companions left out. */
  readonly clusters: readonly Cluster[];
  readonly findings: readonly Finding[];
  readonly lines: LineIndex;
  /** The grammar of the text is hurt, as it is for a moment while one types: parts may be out of sight. */
  readonly broken: boolean;
  diagnostics?: readonly Diagnostic[];
  lenses?: readonly CodeLens[];
  /** What long work comes to, by question. */
  answers?: Map<string, Promise<unknown>>;
}

/** What the last version whose grammar was whole showed, and the edits since. */
export interface LastGood {
  readonly diagnostics: readonly Diagnostic[];
  readonly lenses: readonly CodeLens[];
  readonly changes: readonly TextDocumentContentChangeEvent[];
  /** When the text broke, on the host's clock; undefined until the first broken reading. */
  brokenAtMs: number | undefined;
}

/** What a reading depends on besides texts. */
export interface Circumstances {
  /** The settings over the document and over the topologies that it names, by path, nearest first. */
  readonly governed: ReadonlyMap<string, readonly Governed[]>;
  /** `2027-06-30`. */
  readonly today: string;
}

interface Made {
  readonly revision: number;
  readonly key: string;
  readonly reading: Reading;
  readonly files: readonly InputFile[];
  readonly today: string;
  fixed?: readonly FileChange[];
}

/** Each text that a document ever had has a number of its own. */
let revisions = 0;

/** An open document: its text, kept in step with the editor, and its latest reading, made when asked for. */
export class OpenDocument {
  /** What long work last came to, by question, whatever has changed since. */
  readonly lastAnswers = new Map<string, unknown>();
  lastGood: LastGood | undefined;
  /** What its lenses compare it with. */
  deployed: Deployed = { kind: 'revision', at: 'HEAD' };
  /** When the text last changed, on the host's clock; opening it is no change. */
  editedAtMs = Number.NEGATIVE_INFINITY;
  private text: TextDocument;
  private latestRevision = ++revisions;
  private made: Made | undefined;

  constructor(
    readonly uri: string,
    readonly path: string,
    languageId: string,
    version: number,
    text: string,
    readonly openedAtMs: number,
  ) {
    this.text = TextDocument.create(uri, languageId, version, text);
  }

  /** The same text under another path. */
  under(path: string): OpenDocument {
    const { uri, languageId, version } = this.text;
    return new OpenDocument(uri, path, languageId, version, this.getText(), this.openedAtMs);
  }

  /** The editor's number for the text. */
  get version(): number {
    return this.text.version;
  }

  /** Changes with the text, whatever the editor's number does. */
  get revision(): number {
    return this.latestRevision;
  }

  /** The reading of the text as it is now, where it was made already. */
  get current(): Reading | undefined {
    return this.made?.revision === this.revision ? this.made.reading : undefined;
  }

  /** The latest reading, of whatever version; nothing before the first. */
  get latest(): Reading | undefined {
    return this.made?.reading;
  }

  /** Its own file in the latest reading. */
  get file(): AnalysedFile | undefined {
    return this.made?.reading.analysis.files.find(({ path }) => path === this.path);
  }

  /** What the latest reading recognised it as. */
  get kind(): DocumentKind | undefined {
    return this.made?.reading.kind;
  }

  getText(): string {
    return this.text.getText();
  }

  offsetAt(position: Position): number {
    return this.text.offsetAt(position);
  }

  positionAt(offset: number): Position {
    return this.text.positionAt(offset);
  }

  /** A line with its end. */
  lineText(line: number): string {
    return this.text.getText({ start: { line, character: 0 }, end: { line: line + 1, character: 0 } });
  }

  /** The line end that the document uses, so that what we add does not mix them. */
  get lineEnd(): string {
    return this.lineText(0).endsWith('\r\n') ? '\r\n' : '\n';
  }

  /**
   * The reading of the text as it is now, with the files beside it that it may need. Places of an older
   * reading must not be used any more: blocks that were kept have moved.
   */
  reading(beside: readonly Beside[], { governed, today }: Circumstances): Reading {
    const key = [today, ...beside.map(({ uri, revision }) => `${revision} ${uri}`)].join('\n');
    if (this.made?.revision === this.revision && this.made.key === key) return this.made.reading;
    // In the order of their paths, as the command line reads a folder: what is told must not depend on which is open.
    const files: InputFile[] = [
      { path: this.path, text: this.getText(), governed: governed.get(this.path) ?? [] },
      ...beside.flatMap((file) => {
        const text = file.getText();
        if (text === undefined) return [];
        const { encoding, unreadable } = file;
        const state = isDumpName(file.path) ? { state: true as const } : {};
        return [
          {
            path: file.path,
            text,
            companion: true as const,
            governed: governed.get(file.path) ?? [],
            ...state,
            ...(encoding && { encoding }),
            ...(unreadable && { unreadable }),
          },
        ];
      }),
    ].sort((one, other) => (one.path < other.path ? -1 : 1));
    const absent = new Set(beside.flatMap((file) => (file.getText() === undefined ? [file.path] : [])));
    const previous = this.made?.reading.analysis;
    // A foreign file costs a look at its words, however long it is.
    const worth = mayBeOurs(this.path, this.getText()) ? files : [];
    const analysis = analyse(worth, {
      language: 'en',
      today,
      ...(previous === undefined ? {} : { previous }),
    });
    const reading = toReading(analysis, this.path, absent);
    this.made = { revision: this.revision, key, reading, files: worth, today };
    return reading;
  }

  /** The files of the latest reading, its own among them. */
  get inputs(): readonly InputFile[] {
    return this.made?.files ?? [];
  }

  /** The day for which it was read: `2027-06-30`. */
  get today(): string {
    return this.made?.today ?? '';
  }

  /**
   * Returns the changes to the texts of the latest reading that leave nothing to fix safely: those of `check --fix`, with what
   * only another fix makes possible.
   */
  fixedAll(): readonly FileChange[] {
    const { made } = this;
    if (made === undefined) return [];
    made.fixed ??= fixAll(made.files, { language: 'en', today: made.today }).changes;
    return made.fixed;
  }

  /** Makes the next reading start anew, since something besides the text has changed. */
  forget(): void {
    this.made = undefined;
    this.lastGood = undefined;
  }

  apply(changes: TextDocumentContentChangeEvent[], version: number, nowMs: number): void {
    this.editedAtMs = nowMs;
    this.text = TextDocument.update(this.text, changes, version);
    this.latestRevision = ++revisions;
  }
}

/** What an analysis says of the file at a path; `absent` are paths where no file is, for certain. */
export function toReading(
  analysis: Analysis,
  path: string,
  absent: ReadonlySet<string> = new Set(),
): Reading {
  const file = analysis.files.find((candidate) => candidate.path === path);
  return {
    analysis,
    kind: file?.read.kind ?? 'none',
    clusters: analysis.clusters.filter((cluster) => isDescribedIn(cluster, path)),
    findings: (analysis.byFile.get(path) ?? []).map((finding) =>
      baseNotOpen(finding, path, analysis, absent),
    ),
    lines: analysis.lines.get(path) ?? new LineIndex(''),
    broken: file !== undefined && isBroken(file),
  };
}

/** Whether the grammar of a file is hurt. */
export function isBroken({ parsed }: AnalysedFile): boolean {
  return parsed.problems.some(({ code }) => code === 'yaml/syntax' || code === 'json/syntax');
}

/**
 * Where nobody reads files for the server, it sees open documents alone. That the base of a scale-out file, or the topology
 * of a scenario, is none of them does not say that it is missing: then the reader is asked to open it, and not told of a mistake.
 */
function baseNotOpen(
  finding: Finding,
  path: string,
  analysis: Analysis,
  absent: ReadonlySet<string>,
): Finding {
  const { args } = finding.message;
  const isOfScenario = finding.code === scriptCodes.noFile.code && isLocalYaml(String(args.file));
  if (!isOfScenario && finding.code !== 'regionwise/base-not-found') return finding;
  const base = resolvePath(path, String(isOfScenario ? args.file : args.base));
  if (absent.has(base) || analysis.files.some((file) => file.path === base)) return finding;
  return {
    ...finding,
    severity: 'information',
    message: message(isOfScenario ? messages.topologyNotOpen : messages.baseNotOpen, args),
  };
}
