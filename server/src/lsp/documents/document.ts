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
import type { CompanionFile } from './companions';

/** The analysis of one version of a document, with caches of the results derived from it. */
export interface Reading {
  readonly analysis: Analysis;
  readonly kind: DocumentKind;
  /** The clusters that the document describes, alone or with other files. Clusters only in companion files are excluded. */
  readonly clusters: readonly Cluster[];
  readonly findings: readonly Finding[];
  readonly lines: LineIndex;
  /** True if the text has a syntax error, as it often does during typing. Parts of the file may then be unread. */
  readonly broken: boolean;
  diagnostics?: readonly Diagnostic[];
  lenses?: readonly CodeLens[];
  /** A cache of the worker's answers for this reading, by question. */
  answers?: Map<string, Promise<unknown>>;
}

/** The diagnostics and lenses of the last version without a syntax error, and the edits made since. */
export interface LastGood {
  readonly diagnostics: readonly Diagnostic[];
  readonly lenses: readonly CodeLens[];
  readonly changes: readonly TextDocumentContentChangeEvent[];
  /** The host's time when the first syntax error was seen, or undefined before that. */
  brokenAtMs: number | undefined;
}

/** The inputs of a reading other than the texts of its files. */
export interface ReadingContext {
  /** The settings that apply to the document and to the topologies that it names, by path, nearest first. */
  readonly governed: ReadonlyMap<string, readonly Governed[]>;
  /** The current date, such as `2027-06-30`. */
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

/** The counter that gives every version of every document a unique revision number. */
let revisions = 0;

/** An open document: its text, which is synchronised with the editor, and its latest reading, which is computed lazily. */
export class OpenDocument {
  /** The worker's most recent answer to each question. An answer may belong to an older text. */
  readonly lastAnswers = new Map<string, unknown>();
  lastGood: LastGood | undefined;
  /** The deployed version that the change lenses compare the document with. */
  deployed: Deployed = { kind: 'revision', at: 'HEAD' };
  /** The host's time of the last edit. Opening the document does not count as an edit. */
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

  /** Returns a copy of the document with another path. */
  under(path: string): OpenDocument {
    const { uri, languageId, version } = this.text;
    return new OpenDocument(uri, path, languageId, version, this.getText(), this.openedAtMs);
  }

  /** The editor's version number of the text. */
  get version(): number {
    return this.text.version;
  }

  /** A number that changes with every edit, even if the editor's version number does not. */
  get revision(): number {
    return this.latestRevision;
  }

  /** The reading of the current text, or undefined if it has not been computed yet. */
  get current(): Reading | undefined {
    return this.made?.revision === this.revision ? this.made.reading : undefined;
  }

  /** The most recent reading, possibly of an older text. Undefined before the first reading. */
  get latest(): Reading | undefined {
    return this.made?.reading;
  }

  /** The document's own file in the most recent reading. */
  get file(): AnalysedFile | undefined {
    return this.made?.reading.analysis.files.find(({ path }) => path === this.path);
  }

  /** The kind of the document in the most recent reading. */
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

  /** Returns a line with its line ending. */
  lineText(line: number): string {
    return this.text.getText({ start: { line, character: 0 }, end: { line: line + 1, character: 0 } });
  }

  /** The document's line ending, which inserted text must use too. */
  get lineEnd(): string {
    return this.lineText(0).endsWith('\r\n') ? '\r\n' : '\n';
  }

  /**
   * Returns the reading of the current text with its companion files. The result is cached. A new reading invalidates
   * the places of older readings, because reused blocks are moved.
   */
  reading(beside: readonly CompanionFile[], { governed, today }: ReadingContext): Reading {
    const key = [today, ...beside.map(({ uri, revision }) => `${revision} ${uri}`)].join('\n');
    if (this.made?.revision === this.revision && this.made.key === key) return this.made.reading;
    // Sort by path, as the command line does, so that the findings do not depend on which file is open.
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
    // An unrelated file is only scanned for keywords and never parsed, however long it is.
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

  /** The files of the most recent reading, including the document itself. */
  get inputs(): readonly InputFile[] {
    return this.made?.files ?? [];
  }

  /** The date of the most recent reading, such as `2027-06-30`. */
  get today(): string {
    return this.made?.today ?? '';
  }

  /**
   * Returns the changes that `check --fix` would make to the texts of the most recent reading. They include the fixes
   * that only become possible after other fixes.
   */
  fixedAll(): readonly FileChange[] {
    const { made } = this;
    if (made === undefined) return [];
    made.fixed ??= fixAll(made.files, { language: 'en', today: made.today }).changes;
    return made.fixed;
  }

  /** Discards the cached reading. Call this when an input other than the text has changed. */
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

/** Returns the reading of the file at `path` from an analysis. `absent` has the paths that are known not to exist. */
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

/** Returns true if a file has a YAML or JSON syntax error. */
export function isBroken({ parsed }: AnalysedFile): boolean {
  return parsed.problems.some(({ code }) => code === 'yaml/syntax' || code === 'json/syntax');
}

/**
 * Replaces a "file not found" finding with a hint to open the file, unless the file is known not to exist. This
 * applies to the base of a scale-out file and to the topology of a scenario. It is needed because a server without
 * file access sees only the open documents.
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
