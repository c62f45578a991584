import { useLive } from '../../store/live/live-store.ts';
import { useTranslator } from '../../store/preferences/language-store.ts';
import { formatPace } from './format-pace.ts';

export function CheckPace() {
  const translator = useTranslator();
  const text = useLive(({ statuses }) => formatPace(translator, statuses.values()));
  return <p className="muted check-pace">{text}</p>;
}
