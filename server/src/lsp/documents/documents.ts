import type { WorkspaceFoldersChangeEvent } from 'vscode-languageserver';
import { isSettings } from '#core/input';
import { type AnalysedFile, type InputFile, isDumpName, isPlanName, sameFolder } from '#core/workspace';
import { toPath } from '../convert';
import type { CompanionFile, Companions } from './companions';
import { OpenDocument, type Reading } from './document';
import { type SettingsOver, settingsOver } from './folder-settings';
import { type Folders, folderUri } from './folders';
import { type Neighbour, namedTopologies, neighboursOf } from './neighbours';
import { changeOpenFolders, type OpenFolders } from './open-folders';
import { Siblings } from './siblings';

/** The open documents and their companion files. The text in the editor takes precedence over the file on the disk. */
export class Documents {
  private readonly byUri = new Map<string, OpenDocument>();
  /** The closed files that are treated as documents for the duration of a request. */
  private readonly borrowed = new Set<OpenDocument>();
  private readonly siblings = new Siblings();

  constructor(
    readonly companions: Companions,
    private readonly inFolders: Folders,
    /** The workspace folders. Paths are relative to them, and the search for settings stops at them. */
    private folders: OpenFolders,
    private readonly today: () => string,
  ) {}

  add(document: OpenDocument): void {
    this.byUri.set(document.uri, document);
  }

  remove(uri: string): void {
    this.byUri.delete(uri);
  }

  /** Returns the path by which the core and the messages name a document. */
  pathOf(uri: string): string {
    return toPath(uri, this.folders);
  }

  /** Handles added or removed workspace folders. Every document is recreated, because its path may have changed. */
  changeFolders(change: WorkspaceFoldersChangeEvent): void {
    this.folders = changeOpenFolders(this.folders, change);
    const all = this.all();
    this.byUri.clear();
    this.forgetOthers();
    for (const document of all) this.add(document.under(this.pathOf(document.uri)));
  }

  get(uri: string): OpenDocument | undefined {
    return this.byUri.get(uri);
  }

  has(document: OpenDocument): boolean {
    return this.byUri.get(document.uri) === document;
  }

  all(): OpenDocument[] {
    return [...this.byUri.values()];
  }

  /** Returns the open document with this core path. */
  at(path: string): OpenDocument | undefined {
    return this.all().find((document) => document.path === path);
  }

  /** Returns the URI for the path of an open document or a companion file. */
  uriAt(path: string): string | undefined {
    return (this.at(path) ?? this.companions.at(path))?.uri;
  }

  /** Returns the current reading of a document, and starts reading any companion files that it lacks. */
  read(document: OpenDocument): Reading {
    const before = document.latest;
    const reading = this.readBeside(document);
    if (reading === before) return reading;
    if (isOurs(document)) this.learnNeighbours(document);
    // Read again, because the kind of the document and the base that it names are known only now.
    return this.readBeside(document);
  }

  /**
   * Returns the reading once all companion files have been read. The loop is needed because one file may name the
   * next: a scenario names its topology, and the topology names its base.
   */
  async settled(document: OpenDocument): Promise<Reading> {
    while (this.awaitsFiles(document)) await Promise.all(this.waitsOf(document));
    return this.read(document);
  }

  /** Starts reading the files that a document lacks. Returns true if any of its files is still being read. */
  awaitsFiles(document: OpenDocument): boolean {
    this.read(document);
    return this.waitsOf(document).length > 0;
  }

  private waitsOf(document: OpenDocument): Promise<void>[] {
    if (!this.inFolders.isListing && !this.companions.isReading) return [];
    return [
      ...[document, ...this.topologies(document)].map(({ uri }) => this.inFolders.waitFor(uri)),
      ...this.neighbours(document).map(({ uri }) => this.companions.waitFor(uri)),
    ].filter((wait) => wait !== undefined);
  }

  /** Starts rereading the closed files that an edit may change: the cluster's files except dumps, and a missing plan. */
  readAgain(document: OpenDocument): void {
    this.read(document);
    if (!isOurs(document)) return;
    const used = new Set(document.inputs.map(({ path }) => path));
    for (const neighbour of this.neighbours(document)) {
      const { path, keeps } = neighbour;
      const mayBeEdited = used.has(path) ? !isDumpName(path) : isPlanName(path) && keeps === undefined;
      if (mayBeEdited && this.at(path) === undefined) this.companions.read(neighbour);
    }
  }

  /** Returns the current content of a file, from the editor if the file is open. */
  async fileAt(uri: string): Promise<InputFile | undefined> {
    const path = this.pathOf(uri);
    const text = this.at(path)?.getText();
    return text === undefined ? this.companions.fileAt(uri, path) : { path, text };
  }

  /** Returns the current text of a file, or undefined if the file is missing or cannot be read. */
  async textOf(uri: string): Promise<string | undefined> {
    const file = await this.fileAt(uri);
    return file?.unreadable === undefined ? file?.text : undefined;
  }

  /** Calls `use` with a file as a document, even if the file is not open. Returns undefined if the file does not exist. */
  async borrow<T>(uri: string, use: (document: OpenDocument) => Promise<T>): Promise<T | undefined> {
    const path = this.pathOf(uri);
    const text = await this.textOf(uri);
    if (text === undefined) return undefined;
    const document = this.at(path) ?? new OpenDocument(uri, path, 'yaml', 0, text, 0);
    if (!this.has(document)) this.borrowed.add(document);
    try {
      await this.settled(document);
      return await use(document);
    } finally {
      // Drop the files that were read only for this document, because no watcher keeps them up to date.
      if (this.borrowed.delete(document)) this.forgetOthers();
    }
  }

  private readBeside(document: OpenDocument): Reading {
    const settings = [document, ...this.topologies(document)].map(
      (one) => [one.path, this.settingsOf(one)] as const,
    );
    const governed = new Map(
      settings.map(([path, all]) => [
        path,
        all.map(({ over: { within }, file }) => ({ by: file.path, within })),
      ]),
    );
    const beside = [
      ...this.beside(document),
      ...new Set(settings.flatMap(([, all]) => all.map(({ file }) => file))),
    ];
    return document.reading(beside, { governed, today: this.today() });
  }

  /** Returns the other open documents whose reading may depend on this file. */
  dependants({ uri, path }: Pick<Neighbour, 'uri' | 'path'>): OpenDocument[] {
    return this.all().filter(
      (other) =>
        other.uri !== uri &&
        (sameFolder(other.path, path) || this.neighbours(other).some((neighbour) => neighbour.path === path)),
    );
  }

  /** Returns the candidate companion files of a document. Some of them may not exist. */
  neighbours(document: OpenDocument): Neighbour[] {
    const { uri, path, file } = document;
    const topologies = this.topologies(document);
    const all = [
      ...topologies,
      ...neighboursOf(uri, path, file?.parsed.directives ?? []),
      ...topologies.flatMap((one) =>
        neighboursOf(one.uri, one.path, this.analysed(one)?.parsed.directives ?? []),
      ),
      ...[document, ...topologies].flatMap((one) => settingsOver(one.uri, one.path, this.folders)),
      ...[document, ...topologies].flatMap((one) => this.inFolders.siblings(one.uri)),
    ];
    const first = new Map<string, Neighbour>();
    for (const one of all) if (!first.has(one.uri)) first.set(one.uri, one);
    return [...first.values()].filter((one) => one.path !== path || isSettings(path));
  }

  /** Returns the topologies that a scenario names. Their companion files also belong to the scenario. */
  private topologies({ uri, file }: OpenDocument): Neighbour[] {
    const scenario = file?.read.scenario;
    return scenario === undefined ? [] : namedTopologies(uri, scenario);
  }

  private analysed({ uri, path }: Neighbour): AnalysedFile | undefined {
    const file = this.at(path) ?? this.companions.get(uri);
    return file && this.siblings.analysed(file);
  }

  /** Drops the cached files and folders that no open document needs any more. */
  forgetOthers(): void {
    const all = [...this.all(), ...this.borrowed];
    const open = all.flatMap((document) => [document, ...this.topologies(document)]).map(({ uri }) => uri);
    const wanted = all.flatMap((document) => this.neighbours(document).map(({ uri }) => uri));
    this.companions.keepOnly(new Set(wanted));
    this.inFolders.keepOnly(open);
    this.siblings.keepOnly(new Set([...open, ...wanted]));
  }

  /** Starts reading the companion files of the documents in a folder that has just been listed. */
  learnFolder(folder: string): void {
    const here = [...this.all(), ...this.borrowed].filter(
      (document) =>
        isOurs(document) &&
        [document, ...this.topologies(document)].some(({ uri }) => folderUri(uri) === folder),
    );
    for (const document of here) this.learnNeighbours(document);
  }

  /** Starts listing the document's folders and reading its closed companion files. */
  private learnNeighbours(document: OpenDocument): void {
    for (const one of [document, ...this.topologies(document)]) this.inFolders.learn(one);
    for (const neighbour of this.neighbours(document)) {
      if (this.at(neighbour.path) === undefined) this.companions.learn(neighbour);
    }
  }

  private beside(document: OpenDocument): CompanionFile[] {
    const fixed: CompanionFile[] = [];
    const candidates: CompanionFile[] = [];
    for (const { uri, path, named, keeps } of this.neighbours(document)) {
      const file = isSettings(path) ? undefined : (this.at(path) ?? this.companions.get(uri));
      if (file === undefined || (!named && file.getText() === undefined)) continue;
      if (keeps === undefined) fixed.push(file);
      else candidates.push(file);
    }
    // Include the open documents of the folder, because they may not have been saved yet.
    const open = this.all().filter(
      (other) =>
        other !== document &&
        isOurs(other) &&
        !isSettings(other.path) &&
        !fixed.includes(other) &&
        !candidates.includes(other) &&
        sameFolder(document.path, other.path),
    );
    const own = document.file;
    if (own === undefined) return [...fixed, ...open];
    const named = this.topologies(document).flatMap((one) => this.analysed(one) ?? []);
    return [...fixed, ...this.siblings.of([own, ...named], [...candidates, ...open])];
  }

  /** Returns the existing settings files that apply to a document, nearest first, and at most one per folder. */
  private settingsOf({
    uri,
    path,
  }: Pick<Neighbour, 'uri' | 'path'>): { readonly over: SettingsOver; readonly file: CompanionFile }[] {
    const found = settingsOver(uri, path, this.folders).flatMap((over) => {
      const file = this.at(over.path) ?? this.companions.get(over.uri);
      return file?.getText() === undefined ? [] : [{ over, file }];
    });
    const nearest = new Map([...found].reverse().map((one) => [one.over.folder, one] as const));
    return found.filter((one) => nearest.get(one.over.folder) === one);
  }
}

function isOurs({ kind }: OpenDocument): boolean {
  return kind !== undefined && kind !== 'none';
}
