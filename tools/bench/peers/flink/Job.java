import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.flink.configuration.Configuration;
import org.apache.flink.table.api.TableEnvironment;

/** Runs the statements of a file in a Flink within this process. Further arguments are settings, as NAME=VALUE. */
public final class Job {
  public static void main(String[] arguments) throws Exception {
    Configuration configuration = new Configuration();
    for (int i = 1; i < arguments.length; i++) {
      String[] setting = arguments[i].split("=", 2);
      configuration.setString(setting[0], setting[1]);
    }
    TableEnvironment flink = TableEnvironment.create(configuration);
    for (String statement : Files.readString(Path.of(arguments[0])).strip().split(";\\s*")) {
      flink.executeSql(statement).await();
    }
    System.exit(0); // Flink leaves threads behind
  }
}
