/** The busy shop has nearly half of all scenes, so it runs beside the other stages. */
import { describeStage } from './describe-stage.ts';

describeStage('busy');
