import { LoaderCircle, Search } from 'lucide-react';
import { ToneIcon } from '../components/tone-icon.tsx';
import { useHealthSummary } from '../components/use-health-summary.ts';
import { useSlowCommands } from '../store/commands/slow-commands-store.ts';
import { formatPending } from '../store/commands/format-pending.ts';
import { useTranslator } from '../store/preferences/language-store.ts';
import { useSlowTasks } from '../store/slow-tasks-store.ts';
import { openOverlay } from './overlay-store.ts';
import { useReplica, useShopName } from '../store/replica/replica-store.ts';
import { Navigation } from './navigation.tsx';
import { type Screen, settingsHref } from './route.ts';
import { useForecastStatus } from '../features/dispatch/forecast-store.ts';
import { PersonMenu } from '../features/access/person-menu.tsx';

/** Shop name, navigation, health status and who works here. */
export function Sidebar({ screen }: Readonly<{ screen: Screen }>) {
  const { t } = useTranslator();
  const shop = useShopName();
  // The name only tells several workstations apart.
  const workstationName = useReplica(({ health }) =>
    health && health.members.length > 1 ? health.members.find(({ self }) => self)?.name : undefined,
  );
  const { tone } = useHealthSummary();
  return (
    <header className="side" data-health={tone}>
      <div className="side-shop">
        <img src="./icon.svg" alt="" width={28} height={28} />
        <p>
          <strong>{shop === '' ? 'PrintRaft' : shop}</strong>
          {workstationName && <span className="muted">{workstationName}</span>}
        </p>
        <button
          type="button"
          className="button icon quiet"
          aria-label={t('actions.names.palette')}
          title={t('actions.names.palette')}
          onClick={() => openOverlay('palette')}
        >
          <Search size={16} />
        </button>
      </div>
      <Navigation screen={screen} />
      <PendingIndicator />
      <div className="side-foot">
        {(workstationName !== undefined || tone !== 'good') && <HealthLink />}
        <PersonMenu />
      </div>
    </header>
  );
}

/** A short health status that links to the Computers page. A shop of one computer sees it only if something is wrong. */
function HealthLink() {
  const { t } = useTranslator();
  const { tone, short, message } = useHealthSummary();
  return (
    <a
      href={settingsHref('computers')}
      className="health-link"
      data-tone={tone}
      aria-label={t('shell.health', { short })}
      title={message}
    >
      <ToneIcon tone={tone} />
      <span>{short}</span>
    </a>
  );
}

/** Shows commands, exports and forecasts that are taking noticeably long. */
function PendingIndicator() {
  const translator = useTranslator();
  const commands = useSlowCommands((slow) => slow.commands);
  const { files, members } = useSlowTasks();
  const forecast = useForecastStatus();
  const { message, subject } = formatPending(translator, commands);
  return (
    // Screen readers only announce a live region that existed before its content.
    <div
      role="status"
      className="pending-note"
      data-planning={forecast.isAwaited || forecast.areStepsAwaited}
    >
      {commands.length > 0 && (
        <p>
          <LoaderCircle size={14} className="spin" />
          <span>
            {message} <span className="muted">{subject}</span>
          </span>
        </p>
      )}
      {members > 0 && (
        <p>
          <LoaderCircle size={14} className="spin" />
          {translator.t('shell.pending.saving', { count: members })}
        </p>
      )}
      {forecast.isSlow && (
        <p>
          <LoaderCircle size={14} className="spin" />
          {translator.t('shell.pending.forecast')}
        </p>
      )}
      {files > 0 && (
        <p>
          <LoaderCircle size={14} className="spin" />
          {translator.t('shell.pending.file')}
        </p>
      )}
    </div>
  );
}
