/** This module loads from the disk what the core's search for neighbours asks for, such as plans and dumps. */

import { readdirSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { cached, findDirectives, remembered } from '#core/base';
import { scenarioIn } from '#core/check';
import { mayBeOurs } from '#core/input';
import {
  analyseFile,
  candidatesFor,
  type FileView,
  type InputFile,
  isDumpName,
  isPlanName,
  isSameName,
  isScenarioName,
  isWorthReading,
  neighbourhoodOf,
  resolvePath,
} from '#core/workspace';
import { maxBytesOf, toRelatedFile } from '../../files/input-file';
import { listedName, nodeDisk } from '../../files/node-disk';
import { readText } from '../../files/read-text';
import { absolutePath } from './location';

/** A file with its absolute path. */
export interface LocatedFile {
  readonly file: InputFile;
  readonly absolute: string;
}

/** The display path and the absolute path of a file that need not exist. */
interface Location {
  readonly path: string;
  readonly absolute: string;
}

const analysisOf = remembered(({ path, text }: InputFile) => analyseFile(path, text));

/** Finds the references without parsing a topology, which most runs then parse only once. */
const referencesOf = remembered((file: InputFile) => ({
  directives: findDirectives({ path: file.path, text: file.text, start: 0 }, []),
  scenario: scenarioIn(file),
}));

export class RelatedFileLoader implements FileView<Location> {
  /** The files read so far, by absolute path. The value is undefined if a file is missing or could not be read. */
  private readonly loaded: Map<string, InputFile | undefined>;
  /** The absolute paths of the files that are part of the run. */
  private readonly included: Set<string>;
  private readonly listings = new Map<string, readonly string[]>();
  private readonly locations = new Map<string, Location | undefined>();
  /** True once a file has named another by a `..` that leaves a linked folder. */
  hasLeftLink = false;

  /** `givenFiles` has the files of the run by absolute path. `withDumps` is false if `--state` names the dumps. */
  constructor(
    private readonly givenFiles: ReadonlyMap<string, InputFile | undefined>,
    private readonly withDumps: boolean,
  ) {
    this.loaded = new Map(givenFiles);
    this.included = new Set(givenFiles.keys());
  }

  /** Returns the neighbours of `source` that are not yet part of the run. */
  async loadFor(source: LocatedFile): Promise<LocatedFile[]> {
    if (!mayBeOurs(source.file.path, source.file.text)) return [];
    const main = { path: source.file.path, absolute: source.absolute };
    if (!(await this.loadCandidates(main))) return [];
    const isScenario = referencesOf(source.file).scenario !== undefined;
    const related: LocatedFile[] = [];
    for (const { file: location, link, isAmbiguous } of neighbourhoodOf<Location>(main, this)) {
      const { path, absolute } = location;
      const file = this.loaded.get(absolute);
      if (file === undefined || this.included.has(absolute)) continue;
      this.included.add(absolute);
      const getsFindings = !isScenario && link !== 'listed' && (isPlanName(path) || isScenarioName(path));
      const flags: Pick<InputFile, 'state' | 'companion' | 'isAmbiguous'> = {
        ...(link === 'implied' && isDumpName(path) && { state: true }),
        ...(!getsFindings && { companion: true }),
        ...(isAmbiguous && { isAmbiguous }),
      };
      related.push({ file: { ...file, ...flags }, absolute });
    }
    // A scenario that is checked along with its topology needs its own neighbours.
    for (const scenario of related.filter(({ file }) => isScenarioName(file.path)))
      related.push(...(await this.loadFor(scenario)));
    return related;
  }

  /** Reads the candidates of a file. Returns false if none of them could add to the run. */
  private async loadCandidates(main: Location): Promise<boolean> {
    const candidates = candidatesFor<Location>(main, this);
    const unread = candidates.flatMap(({ file }) => (this.loaded.has(file.absolute) ? [] : file));
    for (const { path, absolute } of unread)
      this.loaded.set(absolute, toRelatedFile(path, await readText(nodeDisk, absolute, maxBytesOf(path))));
    if (unread.length > 0) return this.loadCandidates(main);
    return candidates.some(({ file: { absolute }, link }) => {
      const file = this.included.has(absolute) ? undefined : this.loaded.get(absolute);
      return file !== undefined && (link !== 'listed' || isWorthReading(file.path, file.text));
    });
  }

  locate(from: Location, name: string): Location | undefined {
    const folder = dirname(from.absolute);
    return cached(this.locations, `${folder}\0${name}`, () => {
      if (isDumpName(name) && !this.withDumps) return undefined;
      // Most guessed names do not exist, which the listing tells without an attempt to read them.
      const [first = ''] = name.split('/');
      const names = this.namesBeside(from);
      const isListed = (one: string) => isSameName(one.replace(/\/$/, ''), first);
      if (
        /^[^.]/.test(first) &&
        !names.includes(first) &&
        !names.includes(`${first}/`) &&
        !names.some(isListed)
      )
        return undefined;
      const absolute = absolutePath(folder, name);
      this.hasLeftLink ||= absolute !== resolve(folder, name);
      return { path: resolvePath(from.path, name), absolute };
    });
  }

  namesBeside({ absolute }: Location): readonly string[] {
    return cached(this.listings, dirname(absolute), () => {
      try {
        return readdirSync(dirname(absolute), { withFileTypes: true }).map(listedName);
      } catch {
        return [];
      }
    });
  }

  isInNamedFolder({ absolute }: Location): boolean {
    return this.givenFiles.get(absolute)?.inFolder === true;
  }

  referencesOf({ absolute }: Location) {
    const file = this.loaded.get(absolute);
    return file && referencesOf(file);
  }

  analysed({ absolute }: Location) {
    const file = this.loaded.get(absolute);
    const isWanted = file && (this.givenFiles.has(absolute) || isWorthReading(file.path, file.text));
    return isWanted ? analysisOf(file) : undefined;
  }
}
