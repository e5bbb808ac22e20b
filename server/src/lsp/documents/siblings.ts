import { type AnalysedFile, analyseFile } from '#core/workspace';
import type { RelatedFile } from './related-files';

/** Caches the analysis of each file that may belong to a document. */
export class Siblings {
  private readonly analysisCache = new Map<
    string,
    { readonly revision: RelatedFile['revision']; readonly file: AnalysedFile }
  >();

  keepOnly(uris: ReadonlySet<string>): void {
    for (const uri of this.analysisCache.keys()) if (!uris.has(uri)) this.analysisCache.delete(uri);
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
