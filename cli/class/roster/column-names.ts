/**
 * Column headers from our own roster format and from platform exports. The translations come from the language packs
 * for Moodle 4.5. Other platforms either use English headers in every locale or have translations that we don't know.
 */
const fieldHeaders = {
  id: ['id'],
  login: [
    ...['username', 'uid', 'sis login id', 'login id', 'login', 'user name', 'Anmeldename', 'Nombre de usuario'],
    ...["Nom d'utilisateur", 'Gebruikersnaam', 'Nome de utilizador', 'Identificação de usuário', 'Användarnamn'],
    ...['Nume de utilizator', 'Логин'],
    ...["Nom d'usuari", 'Kullanıcı adı', 'Ім’я входу', 'ユーザ名', '사용자 아이디', '用户名'],
  ],
  number: [
    ...['uin', 'student id', 'id number', 'sis user id', 'org defined id', 'orgdefinedid', 'sid', 'student number'],
    ...['ID-Nummer', 'Matrikelnummer', 'Número de ID', "Numéro d'identification", 'Codice identificativo'],
    ...['Nummer (ID)', 'Número de identificação (ID)', 'Número de identificação', 'ID nummer', 'Număr ID'],
    'Индивидуальный номер',
    ...['Número ID', 'ID numarası', 'Індивідуальний номер', 'IDナンバ', 'id 번호', '学号'],
  ],
  email: [
    ...['email', 'email address', 'e mail', 'e mail address', 'mail', 'E-Mail-Adresse', 'Dirección de correo'],
    ...['Adresse de courriel', 'Indirizzo email', 'E-mailadres', 'Endereço de email', 'E-postadress'],
    ...['Adresa de e-mail', 'Адрес электронной почты'],
    ...['Adreça electrònica', 'E-posta adresi', 'Електронна пошта', 'メールアドレス', '이메일 주소', '电子邮件地址'],
  ],
  identifier: [
    ...['identifier', 'Identificador', 'Identifiant', 'Identificativo', 'Identificatie', 'Identifierare'],
    ...['Identificator', 'Идентификатор'],
    ...['Tanımlayıcı', 'Ідентифікатор', '식별자', '标识符'],
  ],
  github: ['github username'],
  name: [
    ...['name', 'full name', 'student', 'student name', 'Vollständiger Name', 'Nombre completo', 'Nom complet'],
    ...['Volledige naam', 'Nome completo', 'Fullständigt namn', 'Nume complet', 'Полное имя'],
    ...['Tam adı', 'Повна назва', 'フルネーム', '전체 이름', '全名'],
  ],
  first: [
    ...['first name', 'firstname', 'given name', 'Vorname', 'Nombre', 'Prénom', 'Nome', 'Voornaam', 'Förnamn'],
    ...['Prenume', 'Имя'],
  ],
  last: [
    ...['last name', 'lastname', 'surname', 'family name', 'Nachname', 'Apellido(s)', 'Apellidos', 'Nom de famille'],
    ...['Nom', 'Cognome', 'Achternaam', 'Apelido', 'Sobrenome', 'Efternamn', 'Nume de familie', 'Фамилия'],
  ],
  role: [
    ...['role', 'roles', 'Rolle', 'Rollen', 'Rol', 'Rôle', 'Rôles', 'Ruolo', 'Ruoli', 'Papel', 'Papéis', 'Roll'],
    ...['Papéis atribuídos', 'Roller', 'Roluri', 'Роль', 'Роли'],
  ],
  group: [
    ...['group', 'Gruppe', 'Grupo', 'Groupe', 'Gruppo', 'Groep', 'Grupp', 'Grup', 'Группа'],
    ...['Група', 'グループ', '모둠', '小组'],
  ],
  extension: ['extension'],
  handed_in: [
    // A form's responses have a timestamp for every submission.
    ...[
      'handed in',
      'submission time',
      'submission date',
      'submitted at',
      'completion time',
      'timestamp',
      'Zeitstempel',
    ],
    ...['Marca temporal', 'Horodateur', 'Informazioni cronologiche', 'Tijdstempel', 'Carimbo de data/hora'],
    ...['Marcă de timp', 'Отметка времени', 'Tidstämpel', 'タイムスタンプ', '타임스탬프', '时间戳记'],
    ...['Last modified (submission)', 'Zuletzt geändert (Abgabe)'],
    ...['Última modificación (entrega)', 'Dernière modification (travail remis)', 'Ultima modifica (consegna)'],
    ...['Laatst gewijzigd (inzending)', 'Última atualização (submissão)', 'Última modificação (envio)'],
    ...['Senast modifierat (inlämning)', 'Ultima modificare (a răspunsului)', 'Последнее изменение (ответ)'],
    ...[
      'Darrera modificació (tramesa)',
      'Son düzenleme (gönderim)',
      'Востаннє змінювалося (здача)',
      '最終更新日時 (提出)',
      '마지막 수정됨(제출)',
      '上次修改（作业）',
    ],
  ],
  submission: ['submission'],
  formerly: ['formerly'],
  seed: ['seed'],
  // These fields have no default headers, because their usual headers mean something else outside Moodle's worksheet.
  due: [],
  status: [],
} as const satisfies HeaderLists

/**
 * Headers in the gradebooks that platforms import, and headers for groups that may be class sections rather than teams.
 */
const otherHeaders = {
  statusHeader: [...['Status', 'Estado', 'Statut', 'Stato', 'Статус', 'Estat', 'Durum', 'ステータス', '상태', '状态']],
  dueHeader: [
    ...['Due date', 'Fälligkeitsdatum', 'Fecha de entrega', 'Date limite', 'Termine consegne', 'Uiterste inleverdatum'],
    ...['Data limite para submeter trabalhos', 'Termen de predare', 'Последний срок сдачи', 'Förfallodatum'],
    ...['Data de venciment', 'Son teslim tarihi', 'Кінцевий термін здачі', '終了日時', '마감 일시', '到期日期'],
  ],
  groups: [
    ...['groups', 'team', 'teams', 'Gruppen', 'Grupos', 'Groupes', 'Gruppi', 'Groepen', 'Grupper', 'Grupuri'],
    'Группы',
  ],
  grade: [
    ...['Grade', 'Bewertung', 'Calificación', 'Note', 'Valutazione', 'Cijfer', 'Avaliação', 'Nota', 'Betyg'],
    ...['Notă', 'Оценка'],
    ...['Qualificació', 'Not', 'Оцінка', '評点', '성적', '成绩'],
  ],
  most: [
    ...['Maximum grade', 'Bestwertung', 'Calificación máxima', 'Note maximale', 'Valutazione massima'],
    ...['Maximaal cijfer', 'Nota máxima', 'Maxbetyg', 'Notă maximă', 'Максимальная оценка'],
    ...['Qualificació màxima', 'Enyüksek not', 'Максимальна оцінка', '最大評点', '최대 성적', '最高分'],
  ],
  graded: [
    ...['Last modified (grade)', 'Zuletzt geändert (Bewertung)', 'Última modificación (calificación)'],
    ...['Dernière modification (note)', 'Ultima modifica (valutazione)', 'Laatst gewijzigd (beoordeling)'],
    ...['Última atualização (avaliação)', 'Última modificação (nota)', 'Senast modifierat (betyg)'],
    ...['Ultima modificare (nota)', 'Последнее изменение (оценка)'],
    ...[
      'Darrera modificació (qualificació)',
      'Son düzenleme (not)',
      'Востаннє змінювалося (оцінка)',
      '最終更新日時 (評定)',
      '마지막 수정됨(성적)',
      '上次修改（评分）',
    ],
  ],
  comments: [
    ...['Feedback comments', 'Feedback als Kommentar', 'Comentarios de retroalimentación'],
    ...['Feedback par commentaires', 'Commenti', 'Feedback tekstvak', 'Comentários de feedback'],
    ...['Återkopplingskommentarer', 'Comentarii de feedback', 'Отзыв в виде комментария'],
    ...[
      'Comentaris de retroacció',
      'Geri bildirim yorumları',
      'Відгук - коментарем',
      'フィードバックコメント',
      '피드백 코멘트',
      '反馈意见',
    ],
  ],
} as const satisfies HeaderLists

interface HeaderLists {
  readonly [meaning: string]: readonly string[]
}

/** A roster field, under the name that `--columns` uses for it. */
export type RosterField = keyof typeof fieldHeaders

export const rosterFields = Object.keys(fieldHeaders) as readonly RosterField[]

/** Ignores case, accents, and punctuation, so that `Last modified (submission)` equals `last_modified-submission`. */
export function normalizeHeader(name: string): string {
  return name
    .normalize('NFKD')
    .replace(/\p{M}/gu, '')
    .toLowerCase()
    .replace(/[^\p{L}\p{N}]+/gu, ' ')
    .trim()
}

const normalizedHeaders = new Map<string, readonly string[]>(
  Object.entries({ ...fieldHeaders, ...otherHeaders }).map(([meaning, all]) => [
    meaning,
    [...new Set(all.map(normalizeHeader))],
  ]),
)

/** Returns the normalized headers for a field, most reliable first. */
export function headersFor(meaning: RosterField | keyof typeof otherHeaders): readonly string[] {
  return normalizedHeaders.get(meaning)!
}

/** Whether a header names one of the roster's fields that no platform exports under that name. */
export function isInstructorsColumn(header: string): boolean {
  return /^(?:handed.in|extension|submission|formerly|seed)$/i.test(header)
}
