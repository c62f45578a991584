import type { Translation } from '../language.ts';
import type { libraryErrors as english } from '../en/library-errors.ts';

export const libraryErrors: Translation<typeof english> = {
  badFileName:
    'Der Dateiname muss 1 bis 255 Zeichen lang sein und darf weder einen Pfad noch Steuerzeichen enthalten.',
  emptyFile: 'Die Datei ist leer.',
  fileTooLarge: 'Die Datei ist größer als 2 GB.',
  notSliced:
    'Diese Datei ist noch nicht gesliced. Bitte slicen, den G-Code oder die Platte exportieren und diese Datei hinzufügen.',
  notModel: 'Das ist eine Druckdatei, kein Modell.',
  emptyModel: 'Dieses Modell enthält keine druckbare Form. Bitte das Teil auswählen und erneut exportieren.',
  modelTooComplex:
    'Dieses Modell ist zu detailliert. Die Grenzen sind 5 Millionen Dreiecke, 250 MB bei STEP und 2 Minuten. Bitte gröber exportieren.',
  unsupportedFile:
    'Das ist weder eine Druckdatei (.gcode, .bgcode, .gcode.3mf, .ufp) noch ein Modell (.stl, .3mf, .obj, .step).',
  damagedFile: 'Die Datei ist unvollständig oder beschädigt. Bitte erneut exportieren.',
  unsafeArchive:
    'Das Archiv wurde abgelehnt, weil es unsichere Pfade oder mehr als 64 Platten enthält oder entpackt über 8 GB oder das 200-Fache seiner Größe hätte.',
  nothingInZip: 'Diese ZIP-Datei enthält kein lesbares Modell und keine geslicte Datei.',
  tooManyInZip:
    'Diese ZIP-Datei enthält mehr als 200 Dateien. Bitte entpacken und die benötigten hinzufügen.',
  templateZipTooLarge:
    'Die ZIP-Datei einer Vorlage darf 2.000 Dateien und 100 MB enthalten. Bitte weglassen, was sie nicht braucht.',
  diskFull: 'Auf diesem Computer ist nicht genug Speicherplatz für diese Datei frei.',
  uploadInterrupted: 'Das Hochladen wurde unterbrochen. Bitte die Datei erneut hinzufügen.',
  fileNotFound: 'Diese Datei ist nicht in der Bibliothek.',
  attachmentNotFound:
    'Dieser Anhang ist nicht gespeichert. Falls die Datei vorliegt, bitte erneut zur Bestellung hinzufügen.',
  noThumbnail: 'Diese Platte hat kein Vorschaubild.',
  fileUnavailable:
    'Kein Computer mit einer intakten Kopie dieser Datei ist erreichbar. Bitte einen einschalten oder die Datei erneut hinzufügen.',
};
