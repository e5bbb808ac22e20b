// The page that VS Code shows for the extension. It has no images: VS Code shows only those that it fetches over HTTPS,
// and drops files of the package and `data:` URLs.
import { readFileSync } from 'node:fs';

export const pagePath = 'extension/README.md';

/** Returns the English page followed by the Chinese page, because VS Code shows the same page in every language. */
export function extensionPage() {
  const english = readFileSync(pagePath, 'utf8').replace('](README.zh-cn.md)', '](#zh-cn)');
  const chinese = readFileSync('extension/README.zh-cn.md', 'utf8');
  return `${english}\n<a id="zh-cn"></a>\n\n${chinese}`;
}
