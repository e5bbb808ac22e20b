/** This module finds companion files: the plans, dumps and other files that belong to a file named on the command line. */

import { readdir } from 'node:fs/promises';
import { basename, dirname, join, resolve } from 'node:path';
import { findDirectives } from '#core/base';
import { scenarioIn } from '#core/check';
import { mayBeOurs } from '#core/input';
import {
  analyseFile,
  belonging,
  type InputFile,
  isDumpName,
  isPlanName,
  isWorthReading,
  mayBelong,
  neighboursMost,
  neighboursOf,
  resolvePath,
  topologiesOf,
} from '#core/workspace';
import { isSameName } from './spelling';

/** A file with its absolute path. */
export interface LocatedFile {
  readonly file: InputFile;
  readonly absolute: string;
}

/** Reads the file at `absolute` and names it `path`. The result is that of `companionFile`. */
export type ReadBeside = (absolute: string, path: string) => Promise<InputFile | undefined>;

export class Companions {
  private readonly known: Map<string, InputFile | undefined>;
  private readonly folders = new Map<string, Promise<readonly string[]>>();
  /** The folders that need no further search, because all their candidates are known or there are too many. */
  private readonly settled = new Set<string>();

  /**
   * `given` has the files of the run by absolute path. `withDumps` enables the search for dumps, and is false if
   * `--state` names their folder.
   */
  constructor(
    given: ReadonlyMap<string, InputFile | undefined>,
    private readonly read: ReadBeside,
    private readonly withDumps: boolean,
  ) {
    this.known = new Map(given);
  }

  /** Returns the companion files of `own` that have not been found before. */
  async of(own: LocatedFile): Promise<LocatedFile[]> {
    if (!mayBeOurs(own.file.path, own.file.text)) return [];
    const found = [...(await this.byName(own)), ...(await this.byContent(own))];
    for (const file of [own, ...found]) found.push(...(await this.ofScenario(file)));
    return found;
  }

  /** Returns the topologies that a scenario names, and their companion files. */
  private async ofScenario({ file, absolute }: LocatedFile): Promise<LocatedFile[]> {
    const scenario = scenarioIn(file);
    const found: LocatedFile[] = [];
    for (const name of scenario === undefined ? [] : topologiesOf(scenario)) {
      const taken = await this.take(resolve(dirname(absolute), name), resolvePath(file.path, name), {});
      for (const topology of taken) found.push(topology, ...(await this.of(topology)));
    }
    return found.map((one) => ({ ...one, file: { ...one.file, companion: true } }));
  }

  private async byName({ file, absolute }: LocatedFile): Promise<LocatedFile[]> {
    const { path, text } = file;
    const there = await this.namesIn(dirname(absolute));
    const found: LocatedFile[] = [];
    for (const { name } of neighboursOf(path, findDirectives({ path, text, start: 0 }, []))) {
      const isDump = isDumpName(name);
      if (isDump && !this.withDumps) continue;
      // Most candidate names do not exist, so check the folder listing before trying to read the file.
      const [first = ''] = name.split('/');
      if (
        !first.startsWith('.') &&
        !there.some((listed) => isSameName(listed, first)) &&
        !name.startsWith('/')
      )
        continue;
      const isTold = isPlanName(name) || /\.scenario\.yaml$/.test(name);
      const role = {
        ...(isDump ? { state: true as const } : {}),
        ...(isTold ? {} : { companion: true as const }),
      };
      found.push(...(await this.take(resolve(dirname(absolute), name), resolvePath(path, name), role)));
    }
    return found;
  }

  /** Returns the other files of the folder that belong to this file, judged by their content. */
  private async byContent({ file, absolute }: LocatedFile): Promise<LocatedFile[]> {
    const folder = dirname(absolute);
    if (this.settled.has(folder)) return [];
    const names = (await this.namesIn(folder)).filter(
      (name) => name !== basename(absolute) && mayBelong(name),
    );
    if (names.length > neighboursMost || names.every((name) => this.known.has(join(folder, name)))) {
      this.settled.add(folder);
      return [];
    }
    const others: LocatedFile[] = [];
    for (const name of names) {
      const at = join(folder, name);
      const beside = this.known.get(at) ?? (await this.read(at, resolvePath(file.path, name)));
      if (beside !== undefined && isWorthReading(name, beside.text))
        others.push({ file: beside, absolute: at });
    }
    if (others.length === 0) return [];
    const analysed = others.map(({ file: { path, text } }) => analyseFile(path, text));
    const theirs = new Set(belonging(analyseFile(file.path, file.text), analysed).map(({ path }) => path));
    const found = others.filter((other) => theirs.has(other.file.path) && !this.known.has(other.absolute));
    for (const other of found) this.known.set(other.absolute, other.file);
    return found.map(({ file, absolute }) => ({ file: { ...file, companion: true }, absolute }));
  }

  private async take(
    absolute: string,
    path: string,
    role: Pick<InputFile, 'companion' | 'state'>,
  ): Promise<LocatedFile[]> {
    if (this.known.has(absolute)) return [];
    const file = await this.read(absolute, path);
    this.known.set(absolute, file);
    return file === undefined ? [] : [{ file: { ...file, ...role }, absolute }];
  }

  private namesIn(folder: string): Promise<readonly string[]> {
    const before = this.folders.get(folder);
    if (before !== undefined) return before;
    const names = readdir(folder).then(
      (found) => found.sort(),
      () => [],
    );
    this.folders.set(folder, names);
    return names;
  }
}
