import { type AnalysedFile, analyseFile, belonging } from '#core/workspace';
import type { Beside } from './companions';

/** Tells which files of a folder belong to a document; each text is read for that once. */
export class Siblings {
  private readonly read = new Map<
    string,
    { readonly revision: Beside['revision']; readonly file: AnalysedFile }
  >();

  /** `own`: the document as it was last read, since what it is about seldom changes with a key; and the topologies that it names. */
  of(own: readonly AnalysedFile[], files: readonly Beside[]): Beside[] {
    const analysed = files.flatMap((file) => this.analysed(file) ?? []);
    const theirs = new Set(own.flatMap((one) => belonging(one, analysed)).map(({ path }) => path));
    return files.filter(({ path }) => theirs.has(path));
  }

  keepOnly(uris: ReadonlySet<string>): void {
    for (const uri of this.read.keys()) if (!uris.has(uri)) this.read.delete(uri);
  }

  /** Nothing for a file that is not there. */
  analysed(file: Beside): AnalysedFile | undefined {
    const text = file.getText();
    if (text === undefined) return undefined;
    const before = this.read.get(file.uri);
    if (before?.revision === file.revision) return before.file;
    const now = analyseFile(file.path, text, before?.file);
    this.read.set(file.uri, { revision: file.revision, file: now });
    return now;
  }
}
