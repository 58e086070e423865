import org.apache.hadoop.conf.Configuration;
import org.apache.iceberg.data.IcebergGenerics;
import org.apache.iceberg.hadoop.HadoopTables;

/** Prints the rows of the table in a folder. Run from source: the build has no Iceberg. */
public class PrintOrders {
  public static void main(String[] args) throws Exception {
    var table = new HadoopTables(new Configuration()).load(args[0]);
    try (var rows = IcebergGenerics.read(table).build()) {
      rows.forEach(row -> System.out.println(row.getField("id") + " " + row.getField("article")));
    }
  }
}
