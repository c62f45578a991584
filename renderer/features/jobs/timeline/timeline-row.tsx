import { RefreshCcw, TriangleAlert } from 'lucide-react';
import { memo } from 'react';
import { formatMaterial } from '#shared/contract/blocker-messages.ts';
import type { TimelineEntry } from '#shared/dispatch/schedule.ts';
import type { Period } from '#shared/dispatch/hours.ts';
import type { Job } from '#shared/domain/model.ts';
import { joinFacts } from '#shared/i18n/bidi.ts';
import type { Translator } from '#shared/i18n/translator.ts';
import { FileName } from '../../../components/file-name.tsx';
import type { RowPosition } from '../../../components/virtual-list.tsx';
import { ifShort } from '../../../lib/if-short.ts';
import { routeHref } from '../../../shell/route.ts';
import { useTranslator } from '../../../store/preferences/language-store.ts';
import { jobView } from '../../../store/replica/names.ts';
import { NextLacks, PrinterWait } from '../../dispatch/reasons.tsx';
import { PartThumbnail } from '../../files/thumbnail.tsx';
import { formatOwner } from '../../orders/job-owner.tsx';
import { labelFor } from './labels.ts';
import { type Run, runsOf, type TimelineShop } from './runs.ts';
import { type Place, placeIn, styleOf } from './time-scale.ts';
import type { Ruler } from './use-ruler.ts';

/** In rem: a bar's padding and borders, and the column of its icons. */
const PADDING = 0.7;
const ICONS = 1.05;
/** The longest name below a printer's. A slicer's usual one, `bracket_0.4n_0.2mm_PETG_MK4S_1h3m.gcode`, has 39 characters. */
const MAX_NAME = 56;

export type Scale = Readonly<{ now: number; view: Period; ruler: Ruler }>;

type RowProps = RowPosition &
  Readonly<{
    printer: string;
    entries: readonly TimelineEntry[] | undefined;
    shop: TimelineShop;
    scale: Scale;
  }>;

const nameOf = ({ t }: Translator, job: Job | undefined) => jobView(job)?.name ?? t('live.external');

/** A printer and its bars. What it prints now is also named beside it, since that bar shrinks to nothing. */
export const TimelineRow = memo(function TimelineRow({
  printer,
  entries = [],
  shop,
  scale,
  ...position
}: RowProps) {
  const translator = useTranslator();
  const runs = runsOf(shop, printer, entries);
  const running = scale.view.startAt === scale.now && runs.find(({ isRunning }) => isRunning);
  return (
    <li {...position} className="timeline-row">
      <div className="timeline-printer wrap">
        <a href={routeHref('printers', printer)}>{translator.printerName(printer)}</a>
        {running && (
          <p aria-hidden className="muted">
            <FileName file={ifShort(nameOf(translator, shop.jobs.get(running.job)), MAX_NAME)} />
          </p>
        )}
        <NextLacks printer={printer} />
      </div>
      <div className="timeline-track">
        {runs.map((run, n) => {
          const place = placeIn(scale.view, run);
          return (
            place && (
              <Bar
                key={n}
                printer={printer}
                job={shop.jobs.get(run.job)}
                run={run}
                place={place}
                scale={scale}
              />
            )
          );
        })}
        {entries.length === 0 && <PrinterWait printer={printer} />}
      </div>
    </li>
  );
});

type BarProps = Readonly<{ printer: string; job: Job | undefined; run: Run; place: Place; scale: Scale }>;

/** Opens its job. It shows what it has room for, and its accessible name and tooltip say everything. */
function Bar({ printer, job, run, place, scale: { now, view, ruler } }: BarProps) {
  const translator = useTranslator();
  const { t, upcoming, number } = translator;
  const { late, changesSpool, isRunning, estimated, hex } = run;
  const name = nameOf(translator, job);
  const owner = job ? formatOwner(translator, job) : '';
  const plates = run.plates > 1 && t('jobs.timeline.plates', { plates: number(run.plates) });
  const width = place.width * ruler.width - PADDING;
  const hasIcons = (late || changesSpool) && width >= ICONS - PADDING / 2;
  const about = joinFacts(owner, plates);
  const details = [about, owner, translator.orderName(job?.order ?? '')];
  const label = labelFor(name, details, hasIcons ? width - ICONS : width, ruler.measure);
  const [first, second] = label.name;
  const lines = [
    name,
    // Voice control needs the accessible name to begin with what is shown.
    about.startsWith(label.detail) ? about : joinFacts(label.detail, job?.customer, plates),
    formatMaterial(translator, { colour: hex }),
    t('jobs.timeline.times', { from: upcoming(run.startAt, now), to: upcoming(run.endAt, now) }),
    t(isRunning ? 'jobs.timeline.running' : 'jobs.timeline.planned'),
    late && t('jobs.timeline.late'),
    changesSpool && t('jobs.timeline.spoolChange'),
    !estimated && t('jobs.timeline.guess'),
  ].filter(Boolean);
  const style = { ...styleOf(place), '--filament': hex };
  return (
    <a
      className="timeline-bar"
      href={job ? routeHref('jobs', job.id) : routeHref('printers', printer)}
      data-kind={isRunning ? 'running' : 'planned'}
      data-late={late}
      data-cut={run.endAt > view.endAt}
      data-estimated={estimated}
      style={style}
      title={lines.join('\n')}
      aria-label={lines.join(', ')}
    >
      {hasIcons && (
        <span className="timeline-icons">
          {late && <TriangleAlert className="timeline-late" />}
          {changesSpool && <RefreshCcw />}
        </span>
      )}
      {label.hasPicture && job?.part && <PartThumbnail part={job.part} colour={hex} />}
      {first && (
        <span className="timeline-label">
          <bdi>
            {first}
            {second && <br />}
            {name.slice(first.length)}
          </bdi>{' '}
          {label.detail !== '' && <span>{label.detail}</span>}
        </span>
      )}
    </a>
  );
}
