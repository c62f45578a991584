import type { Translation } from '../language.ts';
import type { mixed as english } from '../en/mixed.ts';

export const mixed: Translation<typeof english> = {
  download: 'Platte herunterladen',
  downloadFor: { prusa: 'Für PrusaSlicer', bambu: 'Für Bambu Studio oder OrcaSlicer' },
  noProfile: 'Von Hand slicen oder in den Einstellungen ein Profil mit zwei Filamenten hinzufügen.',
  tapBad: 'Ein schlechtes Teil antippen, dann wird es neu gedruckt.',
  list: 'Schlechte Teile',
  discard: 'Wegwerfen',
  forStock: 'Lager',
  returned: {
    queued: 'Für ihre Bestellungen eingereiht.',
    strays: 'Platte prüfen',
    unwanted:
      'Von dieser Platte wird in diesem Material zu wenig gebraucht. Material prüfen oder erneut herunterladen.',
    unnamed: 'Enthält sie Modelle, die aufs Slicen warten?',
    choose: 'Modelle wählen…',
    title: 'Was ist auf {{name}}?',
    submit: 'Für diese Bestellungen einreihen',
    none: 'Mindestens eines ankreuzen.',
  },
  strays: {
    unknown: 'Unbekannt, also wegwerfen: {{names}}.',
    doubled: 'Zweimal auf der Platte, einmal gezählt: {{names}}.',
    outdated: 'Inzwischen geändert oder storniert, also wegwerfen: {{names}}.',
  },
  blockers: {
    waits:
      'die Platte ist mit anderen Bestellungen geteilt und muss erst für diese gedruckt oder abgeräumt werden',
    held: 'die Platte ist mit {{job}} geteilt, der zurückgestellt ist oder auf Freigabe wartet',
    release: '{{job}} fortsetzen, freigeben oder abbrechen',
  },
  activityPhrases: { 'file.mix': 'angegeben, welche Modelle eine geslicte Platte enthält' },
  refusals: {
    mixedPlate: '{{name}} enthält die Teile mehrerer Bestellungen und wird nur für diese gedruckt.',
    whichParts: 'Druck {{print}} hat verschiedene Teile. Die schlechten beim Abräumen der Platte wählen.',
  },
};
