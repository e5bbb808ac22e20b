import { type AnalysedFile, analyseFile, type InputFile } from '#core/workspace';
import type { RelatedFile } from './related-files';

/** Caches the analysis of each file that may belong to a document. */
export class Siblings {
  private readonly analysisCache = new Map<
    string,
    { readonly revision: RelatedFile['revision']; readonly file: AnalysedFile }
  >();

  private readonly loadedCache = new Map<string, InputFile & Pick<RelatedFile, 'revision'>>();

  keepOnly(uris: ReadonlySet<string>): void {
    for (const cache of [this.analysisCache, this.loadedCache])
      for (const uri of cache.keys()) if (!uris.has(uri)) cache.delete(uri);
  }

  /** Returns the same object while a file is unchanged, so that the search looks into its text only once. */
  loaded(file: RelatedFile): InputFile | undefined {
    const { uri, path, revision, unreadable } = file;
    const text = file.getText();
    if (text === undefined) return undefined;
    const known = this.loadedCache.get(uri);
    if (known?.revision !== revision || known.path !== path)
      this.loadedCache.set(uri, { path, text, revision, ...(unreadable && { unreadable }) });
    return this.loadedCache.get(uri);
  }

  /** Returns the cached analysis of a file, or undefined if the file does not exist. */
  analysed(file: RelatedFile): AnalysedFile | undefined {
    const text = file.getText();
    if (text === undefined) return undefined;
    const cachedEntry = this.analysisCache.get(file.uri);
    if (cachedEntry?.revision === file.revision && cachedEntry.file.path === file.path)
      return cachedEntry.file;
    const analysedFile = analyseFile(file.path, text, cachedEntry?.file);
    this.analysisCache.set(file.uri, { revision: file.revision, file: analysedFile });
    return analysedFile;
  }
}
