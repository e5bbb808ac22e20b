import { formatIn, type Template } from '#core/base';
import type { ReportData } from '#core/model';
import type { BrokenFile } from '../../protocol/report-page';

const brokenAt: Template = {
  en: '{file} has a syntax error in line {line}: {error}',
  'zh-cn': '{file} 第 {line} 行有语法错误：{error}',
};

/** After these errors, a reader leaves out a part of the file. */
const syntaxCodes = ['yaml/syntax', 'yaml/tab'];

/** The first syntax error in the files of a report. */
export function brokenFile({ clusters, otherFiles, language }: ReportData): BrokenFile | undefined {
  const files = clusters.length === 0 ? otherFiles : clusters.flatMap((one) => [one.file, ...one.otherFiles]);
  for (const { path, findings } of files) {
    const found = findings.find(({ code, severity }) => severity === 'error' && syntaxCodes.includes(code));
    if (found === undefined) continue;
    const { line, character } = found.range.start;
    const args = {
      file: path.slice(path.lastIndexOf('/') + 1),
      line: String(line + 1),
      error: found.message,
    };
    return { sentence: formatIn(language)(brokenAt, args), path, line, character };
  }
  return undefined;
}
