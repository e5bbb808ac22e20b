import type { WorkspaceFoldersChangeEvent } from 'vscode-languageserver';
import { isSettings } from '#core/input';
import { type AnalysedFile, type InputFile, isDumpName, isPlanName, sameFolder } from '#core/workspace';
import { toPath } from '../convert';
import type { Beside, Companions } from './companions';
import { OpenDocument, type Reading } from './document';
import { type SettingsOver, settingsOver } from './folder-settings';
import { type Folders, folderUri } from './folders';
import { type Neighbour, namedTopologies, neighboursOf } from './neighbours';
import { changeOpenFolders, type OpenFolders } from './open-folders';
import { Siblings } from './siblings';

/** The open documents, and the files beside them that they are read with. What is open wins over its file. */
export class Documents {
  private readonly byUri = new Map<string, OpenDocument>();
  /** Files that are not open, and are read as documents for the time of a request. */
  private readonly borrowed = new Set<OpenDocument>();
  private readonly siblings = new Siblings();

  constructor(
    readonly companions: Companions,
    private readonly inFolders: Folders,
    /** The folders that are open: paths begin there, and settings count from there on. */
    private folders: OpenFolders,
    private readonly today: () => string,
  ) {}

  add(document: OpenDocument): void {
    this.byUri.set(document.uri, document);
  }

  remove(uri: string): void {
    this.byUri.delete(uri);
  }

  /** The path of a document, as the core names files and people read them. */
  pathOf(uri: string): string {
    return toPath(uri, this.folders);
  }

  /** Takes in that folders were opened or closed: every document may have another path, and is read anew. */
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

  /** The document of a path as the core's places name it. */
  at(path: string): OpenDocument | undefined {
    return this.all().find((document) => document.path === path);
  }

  /** The URI of a path, of an open document or of a file beside one. */
  uriAt(path: string): string | undefined {
    return (this.at(path) ?? this.companions.at(path))?.uri;
  }

  /** What a document says now, read beside what belongs to it. */
  read(document: OpenDocument): Reading {
    const before = document.latest;
    const reading = this.readBeside(document);
    if (reading === before) return reading;
    if (isOurs(document)) this.learnNeighbours(document);
    // What it is and which base it names is known only now.
    return this.readBeside(document);
  }

  /**
   * Does the same once the files that belong to it have been read. One file may name the next: a scenario its topology,
   * and that its base.
   */
  async settled(document: OpenDocument): Promise<Reading> {
    while (this.awaitsFiles(document)) await Promise.all(this.waitsOf(document));
    return this.read(document);
  }

  /** Begins to read the files that a document lacks, and tells whether any of its files is still being read. */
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

  /** Begins to read again the closed files that an edit may change: those of the document's cluster, and a plan that was missing. */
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

  /** Returns a file as it is now: in the editor where it is open. */
  async fileAt(uri: string): Promise<InputFile | undefined> {
    const path = this.pathOf(uri);
    const text = this.at(path)?.getText();
    return text === undefined ? this.companions.fileAt(uri, path) : { path, text };
  }

  /** Returns the text of that file, or undefined if it is missing or cannot be read. */
  async textOf(uri: string): Promise<string | undefined> {
    const file = await this.fileAt(uri);
    return file?.unreadable === undefined ? file?.text : undefined;
  }

  /** Lets `use` work on a YAML file and all that belongs to it, whether or not it is open; nothing where there is no such file. */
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
      // Nobody watches what was read for it alone.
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

  /** The documents whose reading depends on the file at a path too. */
  dependants({ uri, path }: Pick<Neighbour, 'uri' | 'path'>): OpenDocument[] {
    return this.all().filter(
      (other) =>
        other.uri !== uri &&
        (sameFolder(other.path, path) || this.neighbours(other).some((neighbour) => neighbour.path === path)),
    );
  }

  /** The files that belong to a document that is one of ours; whether they exist is not known. */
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

  /** Those that a scenario names. What belongs to them belongs to it too. */
  private topologies({ uri, file }: OpenDocument): Neighbour[] {
    const scenario = file?.read.scenario;
    return scenario === undefined ? [] : namedTopologies(uri, scenario);
  }

  private analysed({ uri, path }: Neighbour): AnalysedFile | undefined {
    const file = this.at(path) ?? this.companions.get(uri);
    return file && this.siblings.analysed(file);
  }

  /** Forgets what no open document is read beside any more. */
  forgetOthers(): void {
    const all = [...this.all(), ...this.borrowed];
    const open = all.flatMap((document) => [document, ...this.topologies(document)]).map(({ uri }) => uri);
    const wanted = all.flatMap((document) => this.neighbours(document).map(({ uri }) => uri));
    this.companions.keepOnly(new Set(wanted));
    this.inFolders.keepOnly(open);
    this.siblings.keepOnly(new Set([...open, ...wanted]));
  }

  /** Has the files read that are in a folder, beside open documents. */
  learnFolder(folder: string): void {
    const here = [...this.all(), ...this.borrowed].filter(
      (document) =>
        isOurs(document) &&
        [document, ...this.topologies(document)].some(({ uri }) => folderUri(uri) === folder),
    );
    for (const document of here) this.learnNeighbours(document);
  }

  /** Has the files read that are not open. */
  private learnNeighbours(document: OpenDocument): void {
    for (const one of [document, ...this.topologies(document)]) this.inFolders.learn(one);
    for (const neighbour of this.neighbours(document)) {
      if (this.at(neighbour.path) === undefined) this.companions.learn(neighbour);
    }
  }

  private beside(document: OpenDocument): Beside[] {
    const fixed: Beside[] = [];
    const candidates: Beside[] = [];
    for (const { uri, path, named, keeps } of this.neighbours(document)) {
      const file = isSettings(path) ? undefined : (this.at(path) ?? this.companions.get(uri));
      if (file === undefined || (!named && file.getText() === undefined)) continue;
      if (keeps === undefined) fixed.push(file);
      else candidates.push(file);
    }
    // What is open in the folder need not be saved there.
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

  /** The settings over a document that are there, nearest first, one a folder. */
  private settingsOf({
    uri,
    path,
  }: Pick<Neighbour, 'uri' | 'path'>): { readonly over: SettingsOver; readonly file: Beside }[] {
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
