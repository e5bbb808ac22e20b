/** This module finds the files related to a file from the command line, such as its plan and its dumps. */

import { readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { findDirectives } from '#core/base';
import { scenarioIn } from '#core/check';
import { mayBeOurs } from '#core/input';
import {
  analyseFile,
  baseInOtherFolder,
  type InputFile,
  isDumpName,
  isPlanName,
  isWorthReading,
  maxRelatedFiles,
  mayBelong,
  neighboursOf,
  relatedByContent,
  resolvePath,
  topologiesOf,
} from '#core/workspace';
import { absolutePath } from './location';
import { isSameName } from './spelling';

/** A file with its absolute path. */
export interface LocatedFile {
  readonly file: InputFile;
  readonly absolute: string;
}

/** Reads the file at `absolute` and gives it the display path `path`. Returns undefined if there is no such file. */
export type ReadRelatedFile = (absolute: string, path: string) => Promise<InputFile | undefined>;

export class RelatedFileFinder {
  /** The files that are already part of the run, by absolute path. The value is undefined if a file could not be read. */
  private readonly knownFiles: Map<string, InputFile | undefined>;
  private readonly listingCache = new Map<string, Promise<readonly string[]>>();
  /** The folders that need no further search: all their candidate files are known, or they have too many to read. */
  private readonly finishedFolders = new Set<string>();
  /** True once a file has named another by a `..` that leaves a linked folder. */
  hasLeftLink = false;

  /**
   * `givenFiles` has the files of the run by absolute path. `withDumps` enables the search for dumps, and is false if
   * `--state` names their folder.
   */
  constructor(
    givenFiles: ReadonlyMap<string, InputFile | undefined>,
    private readonly read: ReadRelatedFile,
    private readonly withDumps: boolean,
  ) {
    this.knownFiles = new Map(givenFiles);
  }

  /** Returns the related files of `source` that have not been found before. */
  async findFor(source: LocatedFile): Promise<LocatedFile[]> {
    if (!mayBeOurs(source.file.path, source.file.text)) return [];
    const related = [...(await this.findByName(source)), ...(await this.findByContent(source))];
    const { path, text } = source.file;
    for (const name of baseInOtherFolder(path, findDirectives({ path, text, start: 0 }, []))) {
      const absolute = this.locate(source.absolute, name);
      const file = this.knownFiles.get(absolute);
      if (file !== undefined) related.push(...(await this.findByContent({ file, absolute })));
    }
    for (const file of [source, ...related]) related.push(...(await this.findForScenario(file)));
    return related;
  }

  /**
   * Returns the topologies that a scenario names, and their related files. Returns nothing if the file is not a
   * scenario.
   */
  private async findForScenario({ file, absolute }: LocatedFile): Promise<LocatedFile[]> {
    const scenario = scenarioIn(file);
    const related: LocatedFile[] = [];
    for (const name of scenario === undefined ? [] : topologiesOf(scenario)) {
      const topologies = await this.readIfNew(this.locate(absolute, name), resolvePath(file.path, name), {});
      for (const topology of topologies) related.push(topology, ...(await this.findFor(topology)));
    }
    // `companion` marks a file that is read only because another file needs it. Such a file gets no findings.
    return related.map((located) => ({ ...located, file: { ...located.file, companion: true } }));
  }

  /** Returns the file's neighbours, which belong to it by their names or by a `# regionwise:` directive in its text. */
  private async findByName({ file, absolute }: LocatedFile): Promise<LocatedFile[]> {
    const { path, text } = file;
    const folderListing = await this.namesIn(dirname(absolute));
    const related: LocatedFile[] = [];
    for (const { name } of neighboursOf(path, findDirectives({ path, text, start: 0 }, []))) {
      const isDump = isDumpName(name);
      if (isDump && !this.withDumps) continue;
      // Most candidate names do not exist, so check the folder listing before trying to read the file.
      const [firstSegment = ''] = name.split('/');
      if (
        !firstSegment.startsWith('.') &&
        !folderListing.some((listed) => isSameName(listed, firstSegment)) &&
        !name.startsWith('/')
      )
        continue;
      const getsFindings = isPlanName(name) || /\.scenario\.yaml$/.test(name);
      // `state` marks a file as a dump.
      const fileFlags = {
        ...(isDump ? { state: true as const } : {}),
        ...(getsFindings ? {} : { companion: true as const }),
      };
      related.push(
        ...(await this.readIfNew(this.locate(absolute, name), resolvePath(path, name), fileFlags)),
      );
    }
    return related;
  }

  /** Returns the other files of the folder that belong to this file, judged by their content. */
  private async findByContent({ file, absolute }: LocatedFile): Promise<LocatedFile[]> {
    const folder = dirname(absolute);
    if (this.finishedFolders.has(folder)) return [];
    const names = (await this.namesIn(folder)).filter(
      (name) => name !== basename(absolute) && mayBelong(name),
    );
    if (names.length > maxRelatedFiles || names.every((name) => this.knownFiles.has(join(folder, name)))) {
      this.finishedFolders.add(folder);
      return [];
    }
    const others: LocatedFile[] = [];
    for (const name of names) {
      const otherAbsolute = join(folder, name);
      const otherFile =
        this.knownFiles.get(otherAbsolute) ?? (await this.read(otherAbsolute, resolvePath(file.path, name)));
      if (otherFile !== undefined && isWorthReading(name, otherFile.text))
        others.push({ file: otherFile, absolute: otherAbsolute });
    }
    if (others.length === 0) return [];
    const analysed = others.map(({ file: { path, text } }) => analyseFile(path, text));
    const relatedPaths = new Set(
      relatedByContent(analyseFile(file.path, file.text), analysed).map(({ path }) => path),
    );
    const newlyRelated = others.filter(
      (other) => relatedPaths.has(other.file.path) && !this.knownFiles.has(other.absolute),
    );
    for (const other of newlyRelated) this.knownFiles.set(other.absolute, other.file);
    return newlyRelated.map(({ file, absolute }) => ({ file: { ...file, companion: true }, absolute }));
  }

  /** Returns the absolute path of the file that the file `from` calls `name`. */
  private locate(from: string, name: string): string {
    const absolute = absolutePath(dirname(from), name);
    this.hasLeftLink ||= absolute !== resolve(dirname(from), name);
    return absolute;
  }

  /** Reads a file and records it as known. Returns an empty list if the file was already known or does not exist. */
  private async readIfNew(
    absolute: string,
    path: string,
    fileFlags: Pick<InputFile, 'companion' | 'state'>,
  ): Promise<LocatedFile[]> {
    if (this.knownFiles.has(absolute)) return [];
    const file = await this.read(absolute, path);
    this.knownFiles.set(absolute, file);
    return file === undefined ? [] : [{ file: { ...file, ...fileFlags }, absolute }];
  }

  private namesIn(folder: string): Promise<readonly string[]> {
    const cached = this.listingCache.get(folder);
    if (cached !== undefined) return cached;
    const names = readdir(folder).then(
      (listing) => listing.sort(),
      () => [],
    );
    this.listingCache.set(folder, names);
    return names;
  }
}
