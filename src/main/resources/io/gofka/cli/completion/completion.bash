# The command gofka, with completion. Load it with: source <(java -jar gofka.jar completion bash)

gofka() {
  local jar=@JAR@ classes=${XDG_CACHE_HOME:-$HOME/.cache}/gofka/classes.jsa new='' code
  # Short commands start faster without the second compiler; servers and measurements need it.
  local options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xlog:disable)
  case "$1" in
    '' | server | perf) options=() ;;
    *)
      # The JVM keeps the classes of one run in a file, with which the next ones start faster.
      if [[ $classes -nt $jar ]]; then
        options+=(-XX:SharedArchiveFile="$classes")
      elif [[ $1 == topics ]] && mkdir -p "${classes%/*}" 2>/dev/null; then
        new=$(mktemp "$classes.XXXXXX") && options+=(-XX:ArchiveClassesAtExit="$new")
      fi
      ;;
  esac
  java ${options[@]+"${options[@]}"} -jar "$jar" "$@"
  code=$?
  if [[ -n $new ]]; then
    if [[ $code == 0 ]]; then mv -f "$new" "$classes"; else rm -f "$new"; fi
  fi
  return $code
}

# Each of these functions answers in REPLY.
_gofka_commands() {
  case "$1" in
@COMMANDS@    *) REPLY='' ;;
  esac
}

_gofka_options() {
  case "$1" in
@OPTIONS@    *) REPLY='' ;;
  esac
}

_gofka_arguments() {
  case "$1" in
@ARGUMENTS@    *) REPLY='' ;;
  esac
}

_gofka_value() {
  case "$1" in
@VALUES@    *) return 1 ;;
  esac
}

# The names of all profiles; or of topics, subjects, groups, applications or open transactions, asked for once in half a minute.
_gofka_names() {
  local kind=$1 bootstrap=()
  if [[ $kind == profiles ]]; then
    REPLY=$(gofka profiles --names 2>/dev/null </dev/null)
    return
  fi
  if [[ $COMP_LINE =~ \ (-b[=\ ]*|--bootstrap(-server)?[=\ ]+)([^ ]+) ]]; then
    bootstrap=(--bootstrap "${BASH_REMATCH[3]}")
  fi
  local option
  for option in profile user password-file sasl-mechanism tls-ca tls-cert tls-key command-config registry; do
    if [[ $COMP_LINE =~ --${option}[=\ ]+([^ ]+) ]]; then
      bootstrap+=("--$option" "${BASH_REMATCH[1]/#\~/$HOME}")
    fi
  done
  if [[ $COMP_LINE == *' --tls '* ]]; then
    bootstrap+=(--tls)
  fi
  local question="$kind ${bootstrap[*]} ${GOFKA_PROFILE-}"
  if [[ $question != "$_gofka_asked" || $((SECONDS - _gofka_asked_at)) -gt 30 ]]; then
    _gofka_found=$(gofka "$kind" --names --timeout 3 ${bootstrap[@]+"${bootstrap[@]}"} 2>/dev/null </dev/null)
    _gofka_asked=$question
    _gofka_asked_at=$SECONDS
  fi
  REPLY=$_gofka_found
}

_gofka() {
  local current=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD - 1]}
  local path='' i words REPLY
  for ((i = 1; i < COMP_CWORD; i++)); do
    _gofka_commands "$path"
    if [[ " $REPLY " == *" ${COMP_WORDS[i]} "* ]]; then
      path+=" ${COMP_WORDS[i]}"
    fi
  done
  if _gofka_value "$path $previous"; then
    words=$REPLY
  elif [[ $current == -* ]]; then
    _gofka_options "$path"
    words=$REPLY
  elif [[ $path == ' configs'* && $previous =~ ^(topic|group)$ ]]; then
    words="@${previous}s"
  else
    _gofka_commands "$path"
    words=$REPLY
    _gofka_arguments "$path"
    words+=" $REPLY"
  fi
  COMPREPLY=()
  local word name
  for word in $words; do
    case "$word" in
      @files)
        compopt -o filenames 2>/dev/null
        COMPREPLY+=($(compgen -f -- "$current"))
        ;;
      @*)
        _gofka_names "${word#@}"
        # Any client chooses these names: they must not be expanded, here or in the command line.
        while IFS= read -r name; do
          if [[ -n $name && $name == "$current"* ]]; then
            printf -v name %q "$name"
            COMPREPLY+=("$name")
          fi
        done <<<"$REPLY"
        ;;
      *) [[ $word == "$current"* ]] && COMPREPLY+=("$word") ;;
    esac
  done
}

complete -F _gofka gofka
