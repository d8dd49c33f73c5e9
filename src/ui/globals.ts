/** Global styles and polyfills. Each entry imports this before any component, whose styles override these. */
import './fonts.css';
import './tokens.css';
import './base.css';
import './blocks.css';
import './widgets.css';
import './panels.css';
import './css-zoom-rect-patch';
import { tolerateTranslation } from './tolerate-translation';

if (typeof document !== 'undefined') tolerateTranslation(document);
