/** The script of every page. It changes classes, attributes and text, never markup. */
import { connectCopy } from './copy';
import { connectFailures } from './failures';
import { connectName } from './names';
import { connectTabs } from './tabs';
import { connectTimeline } from './timeline';

connectTabs();
document.querySelectorAll<HTMLElement>('.timeline').forEach(connectTimeline);
document.querySelectorAll<HTMLElement>('.topology').forEach(connectFailures);
document.querySelectorAll<HTMLElement>('[data-copied]').forEach(connectCopy);
document.querySelectorAll<HTMLInputElement>('[data-variable]').forEach(connectName);
