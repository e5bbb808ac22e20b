/** The script of the report page. It changes classes, attributes and text, never markup. */
import { connectCopy } from './copy';
import { connectFailures } from './failures';
import { connectTimeline } from './timeline';

document.querySelectorAll<HTMLElement>('section.simulation').forEach(connectTimeline);
document.querySelectorAll<HTMLElement>('section.cluster').forEach(connectFailures);
document.querySelectorAll<HTMLElement>('[data-copied]').forEach(connectCopy);
