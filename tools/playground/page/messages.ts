import type { BaseLanguage } from '#core/base';

/** What the page itself says. Elements of the document name theirs in `data-word`. */
export const words = {
  sample: { en: 'Sample', 'zh-cn': '示例' },
  paste: { en: 'Paste your own', 'zh-cn': '粘贴自己的拓扑' },
  empty: {
    en: 'Paste a TiUP topology, a TidbCluster, or the output of tiup cluster display or pd-ctl store into the editor. The answers appear here.',
    'zh-cn':
      '请将 TiUP 拓扑、TidbCluster 清单，或 tiup cluster display、pd-ctl store 的输出粘贴到编辑器中，结果会显示在这里。',
  },
  imported: { en: 'Imported from the pasted text.', 'zh-cn': '已从粘贴的文本导入。' },
  importedInPart: {
    en: 'Imported from the pasted text. See what is still missing.',
    'zh-cn': '已从粘贴的文本导入。展开查看缺少的信息。',
  },
  newCluster: { en: 'New cluster…', 'zh-cn': '新建集群…' },
  design: { en: 'Design…', 'zh-cn': '设计集群…' },
  plan: { en: 'Plan file', 'zh-cn': '规划文件' },
  designs: { en: 'Designs', 'zh-cn': '设计方案' },
  stopped: {
    en: 'The search was stopped. Press Enter in a field to search again.',
    'zh-cn': '搜索已中止。在任一输入框中按 Enter 可重新搜索。',
  },
  changePlan: { en: 'Change plan', 'zh-cn': '变更计划' },
  planning: { en: 'Planning the change…', 'zh-cn': '正在生成变更计划…' },
  close: { en: 'Close', 'zh-cn': '关闭' },
  cancel: { en: 'Cancel', 'zh-cn': '取消' },
  copyLink: { en: 'Copy link', 'zh-cn': '复制链接' },
  copied: { en: 'Link copied', 'zh-cn': '已复制链接' },
  inAddress: { en: 'See the address bar', 'zh-cn': '链接在地址栏中' },
  files: { en: 'Files', 'zh-cn': '文件' },
  answers: { en: 'Answers', 'zh-cn': '结果' },
  addPlan: { en: 'Add plan file', 'zh-cn': '添加规划文件' },
  fail: { en: 'Simulate a failure', 'zh-cn': '模拟故障' },
  nothingFails: { en: 'None', 'zh-cn': '无' },
  noCluster: {
    en: 'No cluster was found in this text. Choose a sample, or paste a topology.',
    'zh-cn': '这段文本中没有集群。请选择示例，或粘贴拓扑文件。',
  },
  failed: { en: 'Something went wrong: ', 'zh-cn': '出错了：' },
  promise: {
    en: 'Your text stays in this page',
    'zh-cn': '文本只留在本页面',
  },
} as const satisfies Readonly<Record<string, Readonly<Record<BaseLanguage, string>>>>;

export type Word = keyof typeof words;

/** Puts all words of the document into a language. */
export function translate(language: BaseLanguage): void {
  document.documentElement.lang = language === 'zh-cn' ? 'zh-Hans' : 'en';
  for (const element of document.querySelectorAll<HTMLElement>('[data-word]')) {
    element.textContent = words[element.dataset.word as Word][language];
  }
  for (const element of document.querySelectorAll<HTMLElement>('[data-label]')) {
    element.setAttribute('aria-label', words[element.dataset.label as Word][language]);
  }
}
