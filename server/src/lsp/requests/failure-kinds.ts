import type { Language, Template } from '#core/base';
import { failureWords } from '#core/simulator';
import type { FailureKind } from '../../protocol/failure-menu';

const texts: Readonly<Record<(typeof failureWords)[number], readonly [label: Template, detail: Template]>> = {
  crash: [
    { en: 'Crash', 'zh-cn': '进程崩溃' },
    { en: 'the processes end, and their disks are lost', 'zh-cn': '进程退出，磁盘数据丢失' },
  ],
  power: [
    { en: 'Power cut', 'zh-cn': '断电' },
    { en: 'the machines fall silent, and their disks stay', 'zh-cn': '机器无响应，磁盘数据保留' },
  ],
  hang: [
    { en: 'Hang', 'zh-cn': '进程卡住' },
    { en: 'pings are answered, requests are not', 'zh-cn': '能响应探活，但不处理请求' },
  ],
  pause: [
    { en: 'Paused process', 'zh-cn': '进程暂停' },
    { en: 'as after SIGSTOP, or in a suspended virtual machine', 'zh-cn': '如收到 SIGSTOP 或虚拟机被挂起' },
  ],
  partition: [
    { en: 'Network partition', 'zh-cn': '网络分区' },
    { en: 'cut off from the rest of the cluster', 'zh-cn': '与集群其余部分断开' },
  ],
  'slow-disk': [
    { en: 'Slow disk', 'zh-cn': '慢盘' },
    { en: 'the disks work, but very slowly', 'zh-cn': '磁盘仍可读写，但极慢' },
  ],
  'full-disk': [
    { en: 'Full disk', 'zh-cn': '磁盘写满' },
    { en: 'something else takes all free space', 'zh-cn': '剩余空间被其他文件占满' },
  ],
};

/** The values of `--how` with their names, the usual one first. */
export function failureKinds(language: Language): FailureKind[] {
  return failureWords.map((how) => {
    const [label, detail] = texts[how];
    return { how, label: label[language], detail: detail[language], needsStores: how.endsWith('-disk') };
  });
}
