import { settingsOf } from '../../../shared/domain/settings/schema.ts';
import { ScreenHeader } from '../../components/screen-header.tsx';
import { routeHref, useRoute } from '../../shell/route.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { useReplica } from '../../store/replica/replica-store.ts';
import { DispatchSettingsButton } from '../dispatch/dispatch-settings.tsx';
import { PauseDispatch } from '../dispatch/pause-dispatch.tsx';
import { countAutomatic } from '../dispatch/selectors.ts';
import { Timeline } from './timeline.tsx';
import { TodoList } from './todo-list.tsx';

/** The to-do list and the timeline. Each has its own address, for bookmarks. */
export function ScheduleScreen() {
  const { t } = useTranslator();
  const isTimeline = useRoute().item === 'timeline';
  const summary = useReplica(({ tables }) => {
    if (settingsOf(tables).dispatchPaused) return t('dispatch.waits.paused');
    const count = countAutomatic(tables.printers);
    return count === 0 ? t('schedule.optIn') : t('schedule.automatic', { count });
  });
  return (
    <>
      <ScreenHeader title={t('shell.screens.schedule')} summary={summary}>
        <PauseDispatch />
        <DispatchSettingsButton />
      </ScreenHeader>
      <div className="schedule">
        <nav className="schedule-views" aria-label={t('filament.views.label')}>
          <a href={routeHref('schedule')} aria-current={!isTimeline}>
            {t('schedule.todo.title')}
          </a>
          <a href={routeHref('schedule', 'timeline')} aria-current={isTimeline}>
            {t('schedule.timeline.title')}
          </a>
        </nav>
        {isTimeline ? <Timeline /> : <TodoList />}
      </div>
    </>
  );
}
